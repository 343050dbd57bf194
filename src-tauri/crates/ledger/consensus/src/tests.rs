//! Tests of complete replicas in a simulated world, and of their parts.

mod device;
mod numbers;
mod pace;
mod reads;
mod seeds;
mod synod;
mod world;
