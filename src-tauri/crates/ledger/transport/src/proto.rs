//! The generated messages and services. Only the conversions and the calls use them.

#![allow(clippy::all, missing_docs, unused_qualifications)]

tonic::include_proto!("kinfolio.v1");
