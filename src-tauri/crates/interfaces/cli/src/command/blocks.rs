//! `kinfolio blocks`: lists the blocks of the chain.

use clap::Args;
use kinfolio_api_types::blocks::BlockBody;

use crate::api::{Api, with_parameters};
use crate::failure::Result;
use crate::output::{Output, push_line};

#[derive(Debug, Args)]
pub(crate) struct BlocksArgs {
    /// First block to list
    #[arg(long, value_name = "H", default_value_t = 0)]
    pub(crate) from: u64,
    /// Maximum number of blocks to list, at most 100,000
    #[arg(long, value_name = "N", default_value_t = 100,
          value_parser = clap::value_parser!(u32).range(1..=100_000))]
    pub(crate) limit: u32,
}

pub(crate) async fn run(api: &Api, args: &BlocksArgs, output: &Output) -> Result<()> {
    let from = args.from.to_string();
    let limit = args.limit.to_string();
    let path = with_parameters(
        "/api/v1/ledger/blocks",
        &[("from", &from), ("limit", &limit)],
    );
    let blocks = api.get::<Vec<BlockBody>>(&path).await;
    output.print(&blocks?, |blocks| describe(blocks))
}

fn describe(blocks: &[BlockBody]) -> String {
    let mut text = format!(
        "{:>8}  {:<24}  {:<16}  {:<16}  {:<8}  edits\n",
        "height", "time", "hash", "previous", "proposer"
    );
    for block in blocks {
        let short = |hash: &str, digits: usize| hash.get(..digits).unwrap_or(hash).to_owned();
        push_line!(
            text,
            "{:>8}  {:<24}  {}  {}  {}  {}",
            block.height,
            block.timestamp,
            short(&block.hash, 16),
            short(&block.prev, 16),
            short(&block.proposer, 8),
            block.edits
        );
    }
    text
}
