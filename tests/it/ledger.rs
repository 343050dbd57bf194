//! The ledger between devices: who belongs to it, networks and clocks, folders that are copied or put back, and
//! checking it from outside.

mod agreement;
mod away_from_home;
mod copied_folders;
mod cut_networks;
mod folder_put_back;
pub(crate) mod independent_check;
mod membership;
pub(crate) mod networks;
mod outsiders;
mod peer_port;
mod proofs;
