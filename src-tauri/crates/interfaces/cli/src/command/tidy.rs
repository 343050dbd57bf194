//! `kinfolio tidy`: lists proposals for sorting the library, and accepts or dismisses them.

use clap::Args;
use kinfolio_api_types::albums::Albums;
use kinfolio_api_types::tidy::{
    CardName, ProposalBody, ProposalId, ProposalReason, TidyAnswer, TidyBody, TidyCards, TripDay,
};
use kinfolio_library::catalog::LabelKind;
use kinfolio_library::labels::is_same_name;

use crate::api::Api;
use crate::failure::Result;
use crate::output::{Output, bytes, counted, grouped, print_error, push_line, safe};

#[derive(Debug, Args)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "they are the flags of a command"
)]
pub(crate) struct TidyArgs {
    /// List all proposals of one card: copies, twins, stacks, clutter, clocks, dates, places, folders, trips or
    /// captions
    #[arg(value_name = "CARD", value_parser = card_named)]
    card: Option<CardName>,
    /// The proposals to accept or dismiss [default: all of the card]
    #[arg(value_name = "ID", requires = "answer")]
    proposals: Vec<ProposalId>,
    /// Carry them out; one undo reverts it
    #[arg(long, group = "answer", requires = "card")]
    accept: bool,
    /// Leave the photos as they are, and do not propose this again on any device
    #[arg(long, group = "answer", requires = "card")]
    dismiss: bool,
    /// Move clutter to the trash instead of the archive
    #[arg(long, requires = "accept", conflicts_with = "dismiss")]
    trash: bool,
    /// Give the album of one proposal this name
    #[arg(long, value_name = "NAME", requires = "accept")]
    name: Option<String>,
    /// Make one album of the named trips
    #[arg(long, requires = "accept", requires = "proposals")]
    join: bool,
    /// Let the trip begin on this day, such as 2024-07-03
    #[arg(long, value_name = "DAY", requires = "accept", value_parser = day_named)]
    first_day: Option<TripDay>,
    /// Let the trip end on this day
    #[arg(long, value_name = "DAY", requires = "accept", value_parser = day_named)]
    last_day: Option<TripDay>,
    /// Do not ask before --name adds to an album that exists; a script needs this
    #[arg(long, requires = "answer")]
    yes: bool,
}

fn card_named(name: &str) -> serde_json::Result<CardName> {
    serde_json::from_value(name.into())
}

fn day_named(text: &str) -> std::result::Result<TripDay, &'static str> {
    text.to_owned().try_into()
}

fn name_of(card: CardName) -> String {
    format!("{card:?}").to_lowercase()
}

pub(crate) async fn run(api: &Api, args: &TidyArgs, output: &Output) -> Result<()> {
    let Some(card) = args.card.filter(|_| args.accept || args.dismiss) else {
        let path = match args.card {
            Some(card) => format!(
                "/api/v1/tidy?card={}&limit={all}&photos={all}",
                name_of(card),
                all = u32::MAX
            ),
            None => "/api/v1/tidy?limit=3".to_owned(),
        };
        return output.print(&api.get::<TidyCards>(&path).await?, describe);
    };
    let (answer, did) = match (args.dismiss, args.trash) {
        (true, _) => (TidyAnswer::Dismiss, "Dismissed"),
        (_, true) => (TidyAnswer::Trash, "Accepted"),
        _ => (TidyAnswer::Accept, "Accepted"),
    };
    if let Some(name) = args.name.as_ref().filter(|_| !args.yes) {
        ask_if_album_exists(api, name, output).await?;
    }
    let body = TidyBody {
        card,
        answer,
        proposals: Some(args.proposals.clone()).filter(|ids| !ids.is_empty()),
        except: Vec::new(),
        also: Vec::new(),
        name: args.name.clone(),
        join: args.join,
        first_day: args.first_day,
        last_day: args.last_day,
    };
    let done: kinfolio_api_types::change::EditsDone =
        api.with_progress(api.post("/api/v1/tidy", &body)).await?;
    let makes_albums = matches!(card, CardName::Folders | CardName::Trips);
    let left: u64 = if makes_albums && args.accept && args.proposals.is_empty() {
        // The answer is written, so the command has succeeded even if this request fails.
        let path = format!("/api/v1/tidy?card={}&limit=0", name_of(card));
        let left = api.get::<TidyCards>(&path).await;
        left.map_or(0, |left| left.cards.iter().map(|card| card.total).sum())
    } else {
        0
    };
    output.print(&done, |done| {
        let mut text = match done.photos {
            0 => "Nothing was changed.\n".to_owned(),
            photos => format!(
                "{did} for {}. To undo: kinfolio undo\n",
                counted(photos, "photo", "photos")
            ),
        };
        for name in &done.stayed {
            push_line!(
                text,
                "{} stays, because the better photo is damaged or cannot replace it.",
                safe(name)
            );
        }
        if left > 0 {
            push_line!(
                text,
                "{} left to accept by id, because it takes a person to name a day or add to an album: kinfolio tidy {}",
                counted(left, "proposal is", "proposals are"),
                name_of(card)
            );
        }
        text
    })
}

/// Asks before photos go into an album that has this name already. The library itself refuses an invalid name.
async fn ask_if_album_exists(api: &Api, name: &str, output: &Output) -> Result<()> {
    let Ok(name) = LabelKind::Albums.label(name) else {
        return Ok(());
    };
    let Albums { albums } = api.get("/api/v1/albums").await?;
    let Some(album) = albums.iter().find(|album| is_same_name(&album.name, &name)) else {
        return Ok(());
    };
    print_error(&format!(
        "kinfolio: the album “{}” exists already, so this adds the photos to it",
        safe(&album.name)
    ));
    output.confirm("Continue?", false).await
}

fn describe(found: &TidyCards) -> String {
    if found.cards.is_empty() {
        return "There is nothing to tidy up.\n".to_owned();
    }
    let mut text = String::new();
    for card in &found.cards {
        let name = name_of(card.card);
        let photos = counted(card.photos, "photo", "photos");
        push_line!(
            text,
            "{name}: {} for {photos} ({})",
            counted(card.total, "proposal", "proposals"),
            bytes(card.bytes)
        );
        for proposal in &card.proposals {
            push_line!(
                text,
                "  {}  {:>6}  {}",
                proposal.id,
                grouped(proposal.count),
                safe(&effect(card.card, proposal))
            );
        }
        if card.total > card.proposals.len() as u64 {
            push_line!(text, "  To list all: kinfolio tidy {name}");
        }
    }
    text + "To answer: kinfolio tidy CARD [ID]... --accept, or --dismiss\n"
}

fn effect(card: CardName, proposal: &ProposalBody) -> String {
    let [first, last] = [&proposal.first, &proposal.last].map(|time| {
        time.iter()
            .flat_map(|time| time.chars().take(10))
            .collect::<String>()
    });
    let title = &proposal.title;
    let period = if first == last {
        first
    } else {
        format!("{first} to {last}")
    };
    let doubted = |why: String| {
        if proposal.acceptable {
            format!("{why}: move to {period}")
        } else {
            format!("{why}: set the date with `kinfolio edit`")
        }
    };
    match proposal.reason {
        ProposalReason::Copy => {
            format!("in “{title}”: move to the trash, and keep the better photo")
        }
        ProposalReason::SameMoment => {
            format!("{period}: keep the best shot, and move these to the trash")
        }
        ProposalReason::Screenshot => "screenshots: archive".to_owned(),
        ProposalReason::Document => "documents: archive".to_owned(),
        ProposalReason::Tiny => "tiny pictures: archive".to_owned(),
        ProposalReason::Forwarded => "forwarded copies of your photos: archive".to_owned(),
        ProposalReason::ClockReset => doubted(format!("{title} was reset")),
        ProposalReason::BeforeCamera => doubted(format!("{title} was not in use yet")),
        ProposalReason::OutOfOrder => {
            doubted(format!("{title} has numbered them in another order"))
        }
        ProposalReason::OtherYear if proposal.acceptable => {
            doubted(format!("{title} had another year than the folder"))
        }
        ProposalReason::OtherYear => doubted(format!("“{title}” names another year")),
        ProposalReason::Scanned => doubted(format!("“{title}” has the dates of scanning")),
        ProposalReason::FolderName if card == CardName::Clocks => {
            doubted(format!("“{title}” names another date"))
        }
        ProposalReason::Zone => {
            format!("{period}: give them the time zone of the photos beside them")
        }
        ProposalReason::ClockOff => match proposal.shift_seconds.unwrap_or(0) / 60 {
            minutes if minutes % 60 == 0 && minutes.abs() > 60 => {
                format!("{title}, {period}: move by {:+} hours", minutes / 60)
            }
            minutes => format!("{title}, {period}: move by {minutes:+} minutes"),
        },
        ProposalReason::FolderName => format!("in “{title}”: {period}, from the name of a folder"),
        ProposalReason::Neighbours if card == CardName::Dates => {
            format!("in “{title}”: {period}, from the photos beside them")
        }
        ProposalReason::Neighbours => format!("{period}: {title}, from photos of the same minutes"),
        ProposalReason::Hemisphere => {
            format!("{period}: move the photos of {title} to the other hemisphere")
        }
        ProposalReason::Track => format!("{period}: {title}, from a GPX track"),
        ProposalReason::Undated => format!("in “{title}”: set the date with `kinfolio edit`"),
        ProposalReason::NewAlbum => format!("make the album “{title}”"),
        ProposalReason::ExistingAlbum => format!("add to the album “{title}”"),
        ProposalReason::BusyDay => {
            format!("make the album “{title}” of a day with many photos; --name names it")
        }
        ProposalReason::TripArea => {
            format!("in the album “{title}”: give them the trip's region or country")
        }
        ProposalReason::SavedOver => {
            format!("join “{title}” with the earlier photo of that name")
        }
        ProposalReason::CameraText => {
            format!("remove the caption “{title}”, which the camera has written")
        }
    }
}
