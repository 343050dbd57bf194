//! Messages about folders that are kept up to date.

kinfolio_messages::messages! {
    FOLDER_MISSING = "{path} is not there, or is not the folder that was chosen: connect its disk, or choose it again";
    NOT_UPDATED = "{path} was left as it is, because it is not kept up to date: check the path";
    IS_LINK = "{path} was left as it is, because it is a link: replace it with a folder";
    LAST_GOOD_COPY = "{path} was left as it is, because the library's copy is damaged: import this one";
    FOREIGN_SIDECAR = "{path} was left as it is, because somebody else wrote or changed it, so it lacks the photo's details: delete it to get a new one";
}
