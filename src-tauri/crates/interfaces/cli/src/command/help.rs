//! The page of `kinfolio --help`, which lists the commands by task. clap itself has only one heading for all of them.

/// The heading of each task, with its first command. A task goes on until the next one begins, in the order of
/// [`Command`](super::Command), so a new command is listed without an entry here.
pub(super) const TASKS: [(&str, &str); 10] = [
    ("Get started", "init"),
    ("Bring photos in", "import"),
    ("Find photos", "search"),
    ("Organise photos", "edit"),
    ("Share and export", "export"),
    ("Use several devices", "invite"),
    ("Keep photos safe", "recovery-key"),
    ("Control access", "password"),
    ("Look after this computer", "doctor"),
    ("For developers", "webhooks"),
];

/// Gives the program a help page with its commands under the headings of `TASKS`.
pub(super) fn grouped_by_task(program: clap::Command) -> clap::Command {
    let header = program.get_styles().get_header();
    let literal = program.get_styles().get_literal();
    let name_chars_max = program
        .get_subcommands()
        .map(|command| command.get_name().len())
        .max()
        .unwrap_or_default();
    let mut page = "{about-with-newline}\n{usage-heading} {usage}\n".to_owned();
    for command in program.get_subcommands() {
        let name = command.get_name();
        if let Some((heading, _)) = TASKS.iter().find(|(_, first)| *first == name) {
            page += &format!("\n{header}{heading}:{header:#}\n");
        }
        let about = command.get_about().cloned().unwrap_or_default();
        let about = about.ansi();
        page += &format!("  {literal}{name:name_chars_max$}{literal:#}  {about}\n");
    }
    page += &format!("\n{header}Options:{header:#}\n{{options}}\n");
    page +=
        &format!("\nRun '{literal}kinfolio help COMMAND{literal:#}' for the options of a command.");
    program.help_template(page)
}
