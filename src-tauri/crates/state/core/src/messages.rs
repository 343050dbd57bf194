//! Messages about queries and links, and about the small files of a library.

kinfolio_messages::messages! {
    NO_FIELD = "query.field_undefined", "the household has no field `{field}`; it has {fields}";
    NO_FIELDS = "query.no_fields_defined", "the household has defined no field `{field}`, nor any other";
    NUMBERS = "query.field_holds_numbers", "`{field}` holds numbers: write 5, >5 or 3..8";
    DAYS = "query.field_holds_days", "`{field}` holds days: write 2019-07-14, 2019-07, <2019 or 2018..2019";
    LINK_SHOWS_ONE_MORE = "link.shows_one_more", "everybody with a link to “{albums}” will see one more photo";
    LINK_SHOWS_MORE = "link.shows_more", "everybody with a link to “{albums}” will see {count} more photos";
    SECRETS_LOST = "library.secrets_lost", "the file {name} of this PC was lost or damaged, so no password works here and hidden photos stay locked. Turn on another PC of the household, or set or remove the password in the settings";
    SESSIONS_LOST = "library.sessions_lost", "the file {name} of this PC was lost or damaged, so all browsers were signed out. Sign in again";
    TOKEN_LOST = "library.token_lost", "the file {name} of this PC was lost or damaged, so it has a new token, and all browsers were signed out. Give the new token to the programs that used the old one";
    SETTINGS_LOST = "library.settings_lost", "the file {name} of this PC is empty, so its limits and addresses are the usual ones. If you had changed them, enter them again";
    FILE_PUT_BACK = "library.file_put_back", "the file {name} of this PC was lost or damaged, and was put back from its copy. If that happens again, have the disk checked";
    FILE_LOST = "library.file_lost", "the file {name} of this PC was lost or damaged, and so was its copy. Look whether your devices, watched and updated folders and backup are as you left them";
    FILE_FAILED = "library.file_failed", "cannot use {path}: {error}";
}
