//! `kinfolio fields`: lists the household's custom fields, and defines or removes one.

use clap::{Args, Subcommand};
use kinfolio_api_types::State;
use kinfolio_api_types::labels::{Defined, FieldBody, FieldKind, Fields};

use crate::api::{Api, encoded};
use crate::failure::Result;
use crate::output::{Output, counted, grouped, print_error, push_line, safe};

#[derive(Debug, Args)]
pub(crate) struct FieldsArgs {
    #[command(subcommand)]
    pub(crate) command: Option<FieldsCommand>,
}

#[derive(Debug, Subcommand)]
pub(crate) enum FieldsCommand {
    /// Define a field, or change its type
    Define {
        /// Its name: letters, digits, - and _
        #[arg(value_name = "NAME")]
        name: String,
        /// Type of its values
        #[arg(long = "type", value_name = "text|number|date|choice", value_parser = kind)]
        of: FieldKind,
        /// An option to choose from, for the type choice; may be repeated
        #[arg(long = "choice", value_name = "C")]
        choices: Vec<String>,
    },
    /// Remove a field; its values show again if you define a field with the same name
    Remove {
        /// Its name
        #[arg(value_name = "NAME")]
        name: String,
        /// Do not ask for confirmation if photos have values of the field
        #[arg(long)]
        yes: bool,
    },
}

/// The text is not a field type.
#[derive(Debug, thiserror::Error)]
#[error("write text, number, date or choice")]
struct ParseFieldKindError;

fn kind(text: &str) -> Result<FieldKind, ParseFieldKindError> {
    match text {
        "text" => Ok(FieldKind::Text),
        "number" => Ok(FieldKind::Number),
        "date" => Ok(FieldKind::Date),
        "choice" => Ok(FieldKind::Choice),
        _ => Err(ParseFieldKindError),
    }
}

pub(crate) async fn run(api: &Api, args: &FieldsArgs, output: &Output) -> Result<()> {
    let path = "/api/v1/fields";
    let done: Defined = match &args.command {
        None => {
            let fields: Fields = api.get(path).await?;
            let describe = |all: &Fields| describe_all(all) + &describe_offered(all);
            return output.print(&fields, describe);
        }
        Some(FieldsCommand::Define { name, of, choices }) => {
            let body = FieldBody {
                name: name.clone(),
                of: *of,
                choices: choices.clone(),
                count: 0,
            };
            api.post(path, &body).await?
        }
        Some(FieldsCommand::Remove { name, yes }) => {
            let all: Fields = api.get(path).await?;
            let mut fields = all.fields.iter();
            if let Some(field) = fields.find(|field| field.name == *name && field.count > 0) {
                let photos = counted(field.count, "photo", "photos");
                print_error(&format!(
                    "kinfolio: the values of “{}” will no longer be shown for {photos}",
                    safe(name)
                ));
                output.confirm("Remove the field?", *yes).await?;
            }
            api.delete(&format!("{path}/{}", encoded(name))).await?
        }
    };
    output.print(&done, describe)
}

fn describe_all(fields: &Fields) -> String {
    let mut text = String::new();
    for field in &fields.fields {
        let of = match field.of {
            FieldKind::Text => "text".to_owned(),
            FieldKind::Number => "number".to_owned(),
            FieldKind::Date => "date".to_owned(),
            FieldKind::Choice => format!("choice: {}", field.choices.join(", ")),
        };
        push_line!(
            text,
            "{:>9}  {} ({})",
            grouped(field.count),
            safe(&field.name),
            safe(&of)
        );
    }
    text
}

/// Fields found in imported files, each with the command that defines it.
fn describe_offered(fields: &Fields) -> String {
    let mut text = String::new();
    if !fields.offered.is_empty() {
        text.push_str("Not defined yet, but photos have values for them:\n");
    }
    for field in &fields.offered {
        let of = match field.of {
            FieldKind::Number => "number",
            FieldKind::Date => "date",
            FieldKind::Text | FieldKind::Choice => "text",
        };
        let name = safe(&field.name);
        let count = grouped(field.count);
        push_line!(
            text,
            "{count:>9}  {name}: kinfolio fields define {name} --type {of}"
        );
    }
    text
}

fn describe(done: &Defined) -> String {
    match done.state {
        State::Committed => "Done.\n".to_owned(),
        State::Pending => {
            "It takes effect as soon as a majority of the household's devices can be reached.\n"
                .to_owned()
        }
    }
}
