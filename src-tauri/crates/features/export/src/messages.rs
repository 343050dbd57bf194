//! Messages about folders that are kept up to date.

kinfolio_messages::messages! {
    FOLDER_MISSING = "export.folder_missing", "{path} is not there, or is not the folder that was chosen: connect its disk, or choose it again";
    NOT_UPDATED = "export.not_updated", "{path} was left as it is, because it is not kept up to date: check the path";
    IS_LINK = "export.is_link", "{path} was left as it is, because it is a link: replace it with a folder";
    LAST_GOOD_COPY = "export.last_good_copy", "{path} was left as it is, because the library's copy is damaged: import this one";
    FOREIGN_SIDECAR = "export.foreign_sidecar", "{path} was left as it is, because somebody else wrote or changed it, so it lacks the photo's details: delete it to get a new one";
}
