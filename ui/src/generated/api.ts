/* Generated from openapi.json by `npm run generate`: never edited. */
export interface paths {
    "/api/v1/admin-token": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Replaces this device's admin token
         * @description The old one stops working at once, and all browsers that use this device are signed out.
         */
        post: operations["renew_admin_token"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/albums": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the household's albums, with counts and settings */
        get: operations["albums"];
        put?: never;
        /** Creates an album without photos */
        post: operations["make_albums"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/albums/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Removes an album from all photos; the photos stay */
        delete: operations["remove_albums"];
        options?: never;
        head?: never;
        /** Renames an album, or merges it with another; always a single edit */
        patch: operations["rename_albums"];
        trace?: never;
    };
    "/api/v1/albums/{name}/overview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the period, the area and a cover of an album */
        get: operations["album_overview"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/albums/{name}/photos": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the photos of an album in its order
         * @description Files that belong together are one photo.
         */
        get: operations["album_photos"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/albums/{name}/reorder": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Moves photos within an album
         * @description Its order becomes `manual`.
         */
        post: operations["reorder_album"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/albums/{name}/settings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /** Changes the order, cover, folder or search of an album */
        patch: operations["change_album"];
        trace?: never;
    };
    "/api/v1/alike": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists groups of photos that look alike */
        get: operations["groups"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/alike/keep": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Keeps one of several photos and merges the others into it
         * @description The photo gets their labels, captions and edits, and the best date, place and rating. They move to the trash.
         *     `POST /undo` undoes all of it.
         */
        post: operations["keep_best"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/archives": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Imports the photos in ZIP files
         * @description Send all parts of an export in one form. Nothing is stored yet when this responds: follow the import until it is
         *     done. It does not continue after a restart.
         */
        post: operations["import_archives"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/backup/disks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the disks that are connected to this device */
        get: operations["backup_disks"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/backup/folder": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Describes a folder of this device, or the nearest one above it that exists */
        get: operations["backup_folder"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/backup/paused-access": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the links, tokens and phones that a restore has switched off
         * @description A backup can be older than a revocation, so they wait on all devices until a person resumes them. `access_paused`
         *     in `GET /api/v1/ledger` says whether there are any.
         */
        get: operations["paused_access"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/backup/prepare": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Prepares this device for a backup
         * @description Creates the folder if it is called `Kinfolio Backup`, and tests the place. Credentials that work are saved on this
         *     device only, and take effect at once. `PATCH /api/v1/household` makes the place the household's backup.
         */
        post: operations["prepare_backup"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/backup/rehearsal": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Tests the backup
         * @description Reads all that a restore needs, with a sample of the originals, and writes again what is missing or damaged. That
         *     can take minutes. `bucket.rehearsed_at` in `GET /api/v1/ledger` says when it last succeeded.
         */
        post: operations["rehearse_restore"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/backup/resume-access": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Switches links, tokens and phones on again
         * @description `GET /api/v1/backup/paused-access` lists them. After a restore with a gap, this also applies the settings from
         *     behind the gap.
         */
        post: operations["resume_access"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/backup/test": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Tests a place for the backup
         * @description Writes a few small files there and deletes them. Saves nothing. If the place cannot be used, the status is 409.
         */
        post: operations["test_backup"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/birthdays": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the known birthdays */
        get: operations["birthdays"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cameras": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists cameras that took photos, with counts */
        get: operations["cameras"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cards": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the cards and cameras that are plugged into this machine and not watched */
        get: operations["cards"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/certificate-check": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Checks whether the client trusts the household's root certificate
         * @description Send it again while the answer says `repeat`. The client's next connection gets a new certificate, which a browser
         *     refuses if it only has an exception for the usual one. The request then fails.
         */
        post: operations["check_certificate"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/changes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the photos that were added or changed after a height
         * @description Includes photos that were moved to the trash or purged. Heights are the same on all devices. Pending edits appear
         *     once they are in a block.
         */
        get: operations["changes"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/checks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Starts to check whether files of this machine are safe in the library; imports nothing */
        post: operations["start_check"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/checks/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns one check */
        get: operations["check_job"];
        put?: never;
        post?: never;
        /** Cancels a check */
        delete: operations["cancel_check"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cloud-links": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Creates a link for a week in the cloud
         * @description It shows the photos as they are now, and works while all devices are off. The answer comes once the cloud is known
         *     to allow links. `GET /api/v1/links` has the progress of the upload, and finally the address.
         */
        post: operations["create_cloud_link"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cloud-links/bucket": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Names the bucket for links in the cloud
         * @description Each device needs credentials for it, which `POST /api/v1/backup/prepare` saves. Existing links stay where they are.
         */
        put: operations["name_link_bucket"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cloud-links/estimate": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Says how much a link in the cloud would upload */
        post: operations["estimate_cloud_link"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/damaged-files": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the folders with damaged files
         * @description These files were photos when Kinfolio imported them. They are not imported again, so their photos keep the good
         *     originals. A file leaves the list when it is repaired or deleted.
         */
        get: operations["damaged_files"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/damaged-files/dismiss": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Ends the report about a folder
         * @description Kinfolio follows the folder again if it has stopped. The damaged files stay out of the library.
         */
        post: operations["dismiss_damage"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/damaged-files/get-back": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Writes the good originals of a folder's damaged files to another folder
         * @description This begins an export. The files get the folders and names that they had. Only for the app's window and `api.sock`.
         */
        post: operations["get_good_files_back"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/deleted-files": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the photos whose files in place were deleted
         * @description Each is listed until `POST /api/v1/deleted-files` answers for it.
         */
        get: operations["list_deleted_files"];
        put?: never;
        /**
         * Moves photos whose files in place were deleted to the trash, or keeps them
         * @description Returns those that still have no answer.
         */
        post: operations["answer_deleted_files"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/devices": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the household's devices, including this one */
        get: operations["devices"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/devices/recover": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Recovers the household after a majority of the voters is permanently lost
         * @description Starts a new epoch with this device as its only voter. Refused if a majority can be reached.
         */
        post: operations["recover"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/devices/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Removes a device permanently
         * @description Its key is refused from that block on. It can join again only as a new device. Its pending changes to photos are
         *     kept, if they are on this device or in the bucket. The tokens that were made on it are revoked.
         */
        delete: operations["remove_device"];
        options?: never;
        head?: never;
        /** Changes a device's name, role or address, or which originals it keeps */
        patch: operations["change_device"];
        trace?: never;
    };
    "/api/v1/devices/{id}/follow": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Follows a device that is in another epoch
         * @description This device gives up its own branch of the history from the point where the two diverge. Its edits that are
         *     missing in the other branch are added there.
         */
        post: operations["follow"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/devices/{id}/late-changes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Accepts or dismisses the late changes of a removed device
         * @description These are listed in `bucket.late` of `GET /api/v1/ledger`. Accepting them adds its photos and its work on photos,
         *     and nothing else. Dismissed ones stay in the bucket, and can still be accepted.
         */
        post: operations["settle_late_changes"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/downloads": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Prepares the download of many photos as one ZIP
         * @description Returns its address, which works only with the same credentials and on this device. Fetch it right away.
         */
        post: operations["prepare_download"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/downloads/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns a prepared ZIP
         * @description It is made while it is sent. If any photos are missing, its last file lists them.
         */
        get: operations["download"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/edits": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Changes many photos with one edit
         * @description Up to 100,000 photos change in one block, all or none. A query can select more. They are changed in parts, which
         *     can stop halfway (`partly_changed`). One undo reverts all parts.
         */
        post: operations["apply"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/events": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Streams events
         * @description `block` (a `BlockEvent`), `import` (an `ImportJob` without its ids and with the last 100 rejected files), `export`
         *     (an `ExportJob` with the last 100 photos that failed; only in the app's window and on `api.sock`), `photos` (a
         *     `PhotosEvent`), `devices` (a `DevicesEvent`), `recognition` (`{}`: more was recognised in photos), `changing`
         *     (`{}`: a change of very many photos has begun, see `changing` in `GET /api/v1/ledger`).
         *     A client that was too slow gets `photos` with `ids: null`.
         *
         *     With `stale=true`, each answer of a `StatusRoute` that the same credentials get while the stream is open is followed
         *     by `stale` (a `StaleEvent`) when it has changed, or after five minutes. Read the route again to get the next one.
         *     After ten seconds without an event, such a stream sends `alive` (`{}`).
         *
         *     The id of an event is a height up to which all changes of photos were sent. A client that returns with it in
         *     `Last-Event-ID` or `since` misses no change, but can get one twice.
         */
        get: operations["stream"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/exports": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists all exports since the node started
         * @description Export routes are available only in the app's window and on the library's socket `api.sock`, because they write to
         *     folders of that machine.
         */
        get: operations["exports"];
        put?: never;
        /**
         * Exports originals to a folder of this machine
         * @description The files are identical to the originals, unless a photo was edited or `files` asks for JPEG. Each gets a unique
         *     name, and only unchanged copies of an earlier export are replaced.
         */
        post: operations["start_export"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/exports/folders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the folders that this device keeps up to date */
        get: operations["updated_folders"];
        put?: never;
        /**
         * Keeps a folder up to date
         * @description It gets the originals of all photos that are neither hidden nor in the trash, with sidecars. Only files that this
         *     device or a former one of the household wrote, and that nobody has changed since, are ever replaced or deleted.
         */
        post: operations["keep_updated"];
        /** Stops keeping a folder up to date; its files stay */
        delete: operations["stop_updating"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/exports/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns one export */
        get: operations["export_job"];
        put?: never;
        post?: never;
        /** Cancels an export; files already written stay */
        delete: operations["cancel_export"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/face-decisions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Names, merges, splits, rejects or hides faces, or chooses a cover
         * @description One undo reverts it.
         */
        post: operations["decide_faces"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/face-groups": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the people with names, and the groups of faces that have none yet */
        get: operations["face_groups"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/face-groups/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the faces of a group */
        get: operations["face_group"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/fields": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the household's custom fields, with counts */
        get: operations["fields"];
        put?: never;
        /** Defines a field */
        post: operations["define_field"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/fields/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Removes a field; its values show again if a field with the same name is defined */
        delete: operations["remove_field"];
        options?: never;
        head?: never;
        /** Changes the type of a field; existing values stay */
        patch: operations["change_field"];
        trace?: never;
    };
    "/api/v1/file-list": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Lists all files of checks, or all that imports have rejected or left out
         * @description Each line is a JSON object with `path`, `reason` and `said`.
         */
        post: operations["file_list"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/files": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Stores a file
         * @description The body is the file, or a form with files. Responds once the bytes are durable and
         *     the record is committed or durably pending.
         */
        post: operations["upload"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/folders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the folders in which photos were found, one level at a time */
        get: operations["source_folders"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/held-changes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the changes that wait for a person
         * @description These are the differences between shared albums and what their links have published, and the edits of other
         *     branches that would show a hidden photo.
         */
        get: operations["list_held"];
        put?: never;
        /**
         * Shares changes that wait, or leaves them out
         * @description Ids of changes that wait no longer are skipped. Undo does not revert an answer.
         */
        post: operations["answer_held"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/hidden/lock": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Ends a key to the hidden photos */
        post: operations["lock_hidden"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/hidden/unlock": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Unlocks the hidden photos
         * @description Any request with `?hidden=KEY` and the same credentials includes hidden photos, for an hour and on this device. The
         *     answer is 403 with `password_needed` or `wrong_password` if the household has a password and it was not given, and
         *     with `not_for_phones` for the token of a phone. Without a password only the PC itself and `admin` get a key, and
         *     others get `password_not_set`. After a restore they get `locked_after_restore`, until it is set or removed.
         */
        post: operations["unlock_hidden"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/highlights": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Chooses the best photos
         * @description There is one for each moment, spread over the days, places and people. Black, blurred, archived and hidden photos,
         *     screenshots and documents are left out. The oldest comes first, or they are in the order of their album. `total` is
         *     the number of all photos that they were chosen from.
         */
        get: operations["highlights"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/household": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the household's settings */
        get: operations["settings"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Changes the household's settings
         * @description The change applies to all devices once it is in the chain. Over the network, a change of the bucket needs the
         *     token itself: with a browser's cookie the response is `token_needed_again`.
         */
        patch: operations["change_settings"];
        trace?: never;
    };
    "/api/v1/household/certificate": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Replaces the household's root certificate
         * @description For when a device that knows its key is in other hands. Browsers have to install the new one and remove the old one.
         */
        delete: operations["replace_root_certificate"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/household/conflicts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Resolves a setting that devices disagree about
         * @description `GET /api/v1/household` lists these settings under `conflicts`.
         */
        post: operations["choose_setting"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/household/password": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Sets the household's password
         * @description People who sign in with it have the scope `edit`. Browsers that signed in with the earlier one are signed out. A
         *     password that a stolen device may know is refused with `stolen_password`.
         */
        put: operations["set_password"];
        post?: never;
        /** Removes the household's password */
        delete: operations["remove_password"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/household/recovery-key": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns the household's recovery key
         * @description Available only in the app's window and on the library's socket `api.sock`, because the key and the bucket together
         *     give access to everything.
         */
        get: operations["show"];
        /**
         * Replaces the recovery key
         * @description Call this only after a person has saved the next key: from now on a restore needs it. Only in the app's window and
         *     on `api.sock`.
         */
        put: operations["replace_key"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/household/recovery-key/file": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Writes the recovery key to a file
         * @description Only for the app's own window, which can select paths.
         */
        post: operations["save"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/household/recovery-key/next": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns the recovery key that would replace the current one
         * @description Changes nothing. The key stays the same until a device joins or leaves. Only in the app's window and on `api.sock`.
         */
        get: operations["next_key"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/household/theft": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns what is left to do after a device was stolen */
        get: operations["theft_steps"];
        put?: never;
        post?: never;
        /**
         * Closes the list of steps after a theft
         * @description Refused until the recovery key and the password are replaced.
         */
        delete: operations["close_theft"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/import-room": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Estimates how much room an import needs; imports nothing
         * @description Available only in this process and over the library's own socket.
         */
        post: operations["import_room"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/imports": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists all imports since the node started, and those that wait for a node */
        get: operations["list"];
        put?: never;
        /**
         * Imports files and folders of this machine
         * @description Available only in this process and over the library's own socket.
         */
        post: operations["start"];
        /**
         * Cancels every import that waits for a card, disk or folder; photos already added stay
         * @description This includes imports that an earlier process left.
         */
        delete: operations["give_up"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/imports/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns one import */
        get: operations["get"];
        put?: never;
        post?: never;
        /** Cancels an import; photos already added stay */
        delete: operations["cancel"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/in-place": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the folders whose photos are left in place
         * @description These are the folders of all devices, and those of lost or removed devices for which nobody has answered.
         */
        get: operations["folders_in_place"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/in-place/{id}/choose": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Says where a folder is now
         * @description Its files are read there from now on, and new photos are added if it was followed. A folder with less than half of
         *     the files is refused with `too_few_files`. Only for the app's window and `api.sock`.
         */
        post: operations["choose_folder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/in-place/{id}/free-room": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Deletes the library's copies of the files in a folder
         * @description A copy goes only if its file and its copy in the backup are intact right now. The photo is then in the folder and in
         *     the backup, so it is `is:only-copy`. `freeing` is true until all are checked.
         */
        post: operations["free_room"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/in-place/{id}/get-back": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Writes the missing files of a folder to a new place, from the backup
         * @description They get the folders and names that they had. The answer comes once the free space is checked, and `to_get_back`
         *     counts the files down. Only for the app's window and `api.sock`.
         */
        post: operations["get_folder_back"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/in-place/{id}/give-up": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Gives up a folder, or the files that it lacks
         * @description Their photos stay. A device that keeps originals copies them from the backup into its library.
         */
        post: operations["give_folder_up"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/invitations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the invitations that this device created, and their state */
        get: operations["invitations"];
        put?: never;
        /**
         * Invites one device
         * @description The invitation can be used once, until it expires or this device stops. Over the network this needs the token
         *     itself: with a browser's cookie the response is `token_needed_again`.
         */
        post: operations["invite"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/invitations/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Withdraws an unused invitation
         * @description A device that waits to be admitted is refused.
         */
        delete: operations["withdraw"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/invitations/{id}/let-in": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Admits the device that uses an invitation
         * @description The request contains the check words that were compared, so that no other device is admitted by mistake. Over the
         *     network this needs the token itself, as inviting does.
         */
        post: operations["let_in"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/ledger": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the status of this device and its chain */
        get: operations["status"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/ledger/blocks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists blocks, lowest first */
        get: operations["blocks"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/ledger/blocks/{height}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns one block with its edits */
        get: operations["block"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/ledger/entries": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Appends an opaque entry
         * @description Each call writes one edit. The response follows once a quorum of the voters has stored it durably. If no quorum
         *     can be reached within a second, it follows once this device has stored the edit durably as pending (`state`).
         */
        post: operations["append"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/ledger/proof": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Proves a fact about the chain
         * @description With `edit`: proves that this edit is in the chain of the current tip. With `from`: proves that the block at `to`
         *     (the tip by default) continues the chain of the block at `from`. Both proofs can be checked with only the hashes
         *     of the tips, as in RFC 6962.
         */
        get: operations["proof"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/links": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the links to albums, and those in the cloud */
        get: operations["list_links"];
        put?: never;
        /**
         * Creates a link to an album
         * @description It publishes the album as it is, and ends with the caller's token. Every device of the household accepts it. Its
         *     address begins with the household's `public_address`.
         */
        post: operations["create_link"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/links/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Revokes a link
         * @description A link in the cloud works until its files are deleted. If that is not possible at once, it stays in the list.
         */
        delete: operations["revoke_link"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/map": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns clusters of photos in a part of the map */
        get: operations["map"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/names": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Finds photos by file name
         * @description Works like `kinfolio edit Canon.jpg`: a name finds the photos that were imported under exactly that name, never
         *     others that match its words. Changes nothing.
         */
        post: operations["names"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/offline": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the months and albums with tags that change with them
         * @description A client that keeps a copy sends the `ETag` in `If-None-Match`, and fetches the parts whose tags have changed.
         */
        get: operations["offline_index"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/own-places": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the household's own places */
        get: operations["own_places"];
        put?: never;
        /**
         * Names a spot
         * @description All photos within the radius get the name, later ones too. One undo reverts it.
         */
        post: operations["add_own_place"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/own-places/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Removes an own place */
        delete: operations["remove_own_place"];
        options?: never;
        head?: never;
        /** Renames, moves or resizes an own place */
        patch: operations["change_own_place"];
        trace?: never;
    };
    "/api/v1/people": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the household's people, with counts */
        get: operations["people"];
        put?: never;
        /** Creates a person without photos */
        post: operations["make_people"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/people/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Removes a person from all photos; the photos stay */
        delete: operations["remove_people"];
        options?: never;
        head?: never;
        /** Renames a person, or merges one with another; always a single edit */
        patch: operations["rename_people"];
        trace?: never;
    };
    "/api/v1/people/{name}/birthday": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Sets or removes a person's birthday */
        put: operations["set_birthday"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/phone": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Says which phone this token is, and where it can upload
         * @description On the port for phones, a token with the scope `family` also gets a cookie that opens the app at every device.
         */
        get: operations["this_phone"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/phone/known": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Says which files need not be sent */
        post: operations["known_photos"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/phone/safety": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Says how safe the uploads of this token are */
        get: operations["own_safety"];
        put?: never;
        /** Says which of these photos are safe */
        post: operations["safe_photos"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/phone/uploads": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists what this token has uploaded as a phone, by WebDAV or by Immich's protocol */
        get: operations["own_uploads"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/phones": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the household's phones */
        get: operations["list_phones"];
        put?: never;
        /** Connects a phone */
        post: operations["connect_phone"];
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Allows or refuses phones on all devices
         * @description While they are allowed, each device listens for them on a port of its own, and answers WebDAV and Immich's protocol.
         */
        patch: operations["allow_phones"];
        trace?: never;
    };
    "/api/v1/photo-list": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Lists photos as CSV
         * @description One record for each photo, with its names, date, place, tags and other details. UTF-8 with a byte order mark, for
         *     spreadsheets.
         */
        post: operations["photo_list"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/photos/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns a photo's record
         * @description Its `ETag` is for `If-Match` of a change. Only an admin gets the name and the details of a purged photo.
         */
        get: operations["record"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Changes a photo
         * @description `If-Match` is compared with the record as this device shows it. Changes on other devices that it does not know yet
         *     become conflicts, as without it.
         */
        patch: operations["change"];
        trace?: never;
    };
    "/api/v1/photos/{id}/export": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns a photo as an export would write it */
        get: operations["exported"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/photos/{id}/face": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns a square picture of a face */
        get: operations["face"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/photos/{id}/history": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists every edit of a photo */
        get: operations["history"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/photos/{id}/improvement": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Suggests a tone that improves a photo
         * @description Changes nothing. To apply it, send it as `tone` in the photo's `adjustments`.
         */
        get: operations["improvement"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/photos/{id}/motion": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns the short video inside a motion photo
         * @description Only for photos that have it in their own file. The video of a Live Photo is a file with an id of its own. Range
         *     requests are supported. `/photos/{id}/video` returns a version that every browser plays.
         */
        get: operations["motion"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/photos/{id}/original": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns a photo's original
         * @description The bytes are identical to the imported file. If that is lost, another version of it is sent, whose id is in the
         *     `ETag`. Range requests are supported.
         */
        get: operations["original"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/photos/{id}/picture": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns a photo as JPEG at full size, upright and as it was edited
         * @description For edited photos, and for originals that a browser does not show, such as HEIC. Very large photos are reduced.
         */
        get: operations["picture"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/photos/{id}/restoration": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Suggests levels that restore faded colours
         * @description Changes nothing. To apply them, send them as `channels` in the photo's `adjustments`.
         */
        get: operations["restoration"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/photos/{id}/sharing": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the albums whose links show a photo */
        get: operations["photo_sharing"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/photos/{id}/sidecar": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns what people recorded about a photo, as XMP
         * @description For programs that read a sidecar beside the original. It contains tags, albums, people, caption, rating, place,
         *     time and fields, and everything else that was in the sidecar with which the photo was imported.
         */
        get: operations["sidecar"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/photos/{id}/sound": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Tells whether browsers play the sound of a video
         * @description A browser that knows only the picture's codec plays the original in silence, and reports no error. If the sound is
         *     `rare`, play `/photos/{id}/video` instead.
         */
        get: operations["sound"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/photos/{id}/thumbnail": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns a photo's preview, upright and as it was edited */
        get: operations["thumbnail"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/photos/{id}/versions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the versions of a photo
         * @description A photo gets a version each time that another program changes its file.
         */
        get: operations["list_versions"];
        put?: never;
        /**
         * Shows a version for its photo, or makes it another photo
         * @description No file is changed or deleted, and undo takes it back. A link that shows the photo would show another picture then,
         *     so `share` is `ask` by default.
         */
        post: operations["choose_version"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/photos/{id}/video": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns a video that every browser plays
         * @description An MP4 file with H.264 and AAC, 1080p at most. It is converted when it is requested for the first time. Until it is
         *     finished, it is streamed from its beginning. Then range requests are supported.
         */
        get: operations["video"];
        put?: never;
        /**
         * Converts a video for browsers
         * @description For videos whose original a browser does not play, such as HEVC, AVI or WMV. Responds as soon as the beginning can
         *     be played. Repeat the request to learn whether the rest is finished.
         */
        post: operations["prepare"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/place-offers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the spots with many photos that have no own name yet */
        get: operations["place_offers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/place-reviews": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the smart albums that a change of place names concerns
         * @description Set an album's search again to agree. It then leaves this list, and its links show the photos that have waited.
         */
        get: operations["place_reviews"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/place-tree": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the countries, regions and towns with photos
         * @description Files that belong together are one photo.
         */
        get: operations["place_tree"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/places": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists places where photos were taken, with counts
         * @description Town, region and country, with the names of GeoNames (CC BY 4.0).
         */
        get: operations["places"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/power/continue": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Continues work on the battery or on a metered network
         * @description This lasts as long as the condition does, or until a restart. `GET /api/v1/ledger` says under `power` what waits.
         */
        post: operations["continue_anyway"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/purge": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Purges photos
         * @description Permanently deletes their originals on all devices of the household; the records and their histories stay. Only
         *     photos in the trash are purged. If only a photo's last copy is known to be good, its id must also be in
         *     `last_copies`.
         */
        post: operations["purge"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/purge/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Previews the effect of a purge
         * @description Takes the same body as `POST /purge` and changes nothing.
         */
        post: operations["foresee_purge"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/recently-added": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the recently added photos, by the day on which they came and by their sender
         * @description Archived and hidden photos are left out. Files that belong together are one photo.
         */
        get: operations["recently_added"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/recognition": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Says how many photos are analysed, and what is missing for that */
        get: operations["recognition_status"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Switches the recognition of faces, things or text on or off for the household
         * @description Every device deletes what it has found for a kind that is off. Names stay.
         */
        patch: operations["switch_recognition"];
        trace?: never;
    };
    "/api/v1/recognition/download": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Downloads the models that this device lacks
         * @description This is the consent to ask their publishers' servers. It holds across restarts until the models have arrived.
         */
        post: operations["download_models"];
        /** Stops downloading models, also from other devices, and deletes what is incomplete */
        delete: operations["stop_model_download"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/redo": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Repeats the action that this device has undone last
         * @description `undone` counts the photos on which it was repeated. Photos that other devices have changed since stay as they are.
         *     `nothing_to_redo` (409) after any other action of this device, after a restart, and if `action` is not the one that
         *     was undone last.
         */
        post: operations["redo"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/rotate": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Rotates many photos
         * @description Their other adjustments stay. Videos and other files are not rotated. One undo reverts it.
         */
        post: operations["rotate"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/search": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Searches for photos */
        get: operations["search"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/searches": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the household's saved searches */
        get: operations["searches"];
        put?: never;
        /** Saves a search under a name, and replaces an existing one */
        post: operations["save_search"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/searches/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Deletes a saved search */
        delete: operations["forget_search"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/senders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the phones, programs, links and devices from which photos have come */
        get: operations["senders"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/session": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns what the caller may do */
        get: operations["session"];
        put?: never;
        /**
         * Signs in
         * @description Sets a cookie for the web UI that is valid for 30 days, or until its token or password is no longer valid.
         */
        post: operations["begin"];
        /**
         * Signs out
         * @description Ends the session in the request's cookie, if there is one. A copy of the cookie no longer works either.
         */
        delete: operations["sign_out"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/session/codes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Creates a code that signs in another browser
         * @description It works once, for five minutes, on this device. The other browser gets the caller's scope, but at most `edit`.
         */
        post: operations["new_code"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sessions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Signs out all browsers that use this device */
        delete: operations["sign_out_all"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/shift": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Moves the capture times of many photos by the same amount
         * @description Corrects a camera clock that was wrong, for up to 30,000 files. One undo reverts it. Photos of which only the month
         *     or year is known stay as they are, and so do those with only a day, unless the amount is whole days.
         */
        post: operations["shift"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/street-server": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Describes the map server of this device */
        get: operations["street_server"];
        /**
         * Agrees to use a map server, or ends that
         * @description A change deletes the tiles that were fetched.
         */
        put: operations["change_street_server"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/street-server/{zoom}/{x}/{y}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns a tile of the map server
         * @description A tile that was fetched before also works offline.
         */
        get: operations["served_tile"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/streets": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the street maps on this device */
        get: operations["street_maps"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/streets/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Adds a street map
         * @description The body is a `PMTiles` file of version 3 with vector tiles. It replaces a map with the same name.
         */
        put: operations["add_street_map"];
        post?: never;
        /** Removes a street map */
        delete: operations["remove_street_map"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/streets/{name}/{zoom}/{x}/{y}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns a tile of a street map */
        get: operations["street_tile"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/suggestions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Suggests searches for the start of a word */
        get: operations["suggestions"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tags": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the household's tags, with counts */
        get: operations["tags"];
        put?: never;
        /** Creates a tag without photos */
        post: operations["make_tags"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tags/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Removes a tag and the tags nested in it from all photos; the photos stay */
        delete: operations["remove_tags"];
        options?: never;
        head?: never;
        /** Renames a tag and the tags nested in it, or merges it with another; always a single edit */
        patch: operations["rename_tags"];
        trace?: never;
    };
    "/api/v1/tasks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists tasks that only one device does for the household
         * @description Returns who does them and until when, and the state of the household's bucket.
         */
        get: operations["claimed"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tidy": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists proposals for sorting the library
         * @description They are the same on all devices, and never include hidden photos. This changes nothing.
         */
        get: operations["proposals"];
        put?: never;
        /**
         * Accepts or dismisses proposals
         * @description One undo reverts it. If one of the named proposals has changed, nothing happens and the answer is 409
         *     `proposals_changed`.
         */
        post: operations["answer_proposals"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tidy/trip": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Shows a proposed trip with other days, or joined with others
         * @description It has all photos that an answer with the same values would put into the album, and lists the other photos of its
         *     days. This changes nothing.
         */
        get: operations["corrected_trip"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/timeline": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the number of photos by month */
        get: operations["months"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/timeline/undated": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the photos that have only the time of their file */
        get: operations["undated"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/timeline/{month}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists photos of one month
         * @description A burst that continues outside the selected part counts as a burst only if the part inside is one by itself.
         */
        get: operations["month"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/timeline/{month}/days": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns the main places of the days in one month
         * @description `from` and `limit` restrict the result to some of its photos.
         */
        get: operations["days"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tokens": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the household's named tokens */
        get: operations["list_tokens"];
        put?: never;
        /**
         * Creates a named token
         * @description This device accepts it at once. The others do when a majority has recorded it.
         */
        post: operations["create_token"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tokens/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Revokes a named token
         * @description This device refuses it at once. The others do when a majority has recorded that.
         */
        delete: operations["revoke_token"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/transfers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Pauses or limits the copying of photos on this device
         * @description `GET /api/v1/ledger` has the current values under `transfers`.
         */
        patch: operations["change_transfers"];
        trace?: never;
    };
    "/api/v1/tv": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Tells a TV what it plays */
        get: operations["tv_status"];
        put?: never;
        /**
         * Gives a TV a code to show
         * @description Sets a cookie for the other routes of a TV. The code can be entered for five minutes, at this device.
         */
        post: operations["tv_code"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tv-shows": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists what the TVs at this device play */
        get: operations["tv_shows"];
        put?: never;
        /**
         * Plays an album or some photos on the TV that shows a code
         * @description The TV can see these photos for six hours, or until the caller's credentials end. Wrong codes count as wrong
         *     passwords do.
         */
        post: operations["play_on_tv"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tv-shows/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Ends what a TV plays */
        delete: operations["stop_tv"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tv/photos/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns a photo or video that a TV plays
         * @description It is the picture for a whole screen or the video that the visitor of a link gets.
         */
        get: operations["tv_photo"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/undo": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Previews an undo
         * @description Also returns how many photos could not be opened afterwards because their originals are gone. Changes nothing;
         *     `nothing_to_undo` (409) if there is nothing to undo.
         */
        get: operations["foresee"];
        put?: never;
        /**
         * Undoes an action of this device
         * @description The action is a change of any number of photos, or an import, whose photos move to the trash. Fields of photos
         *     that have changed since stay as they are. Without `action`, it is the device's last action, and a repeated request
         *     undoes the one before. `nothing_to_undo` (409) if there is none, or if the named action is already undone.
         */
        post: operations["undo"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/upload-counts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Counts the uploaded files that are no new photos
         * @description Ask after the last upload, because a video becomes a part of its Live Photo only once both are there. Changes
         *     nothing.
         */
        post: operations["upload_counts"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/upload-details": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Reads the text files of an export for the upload of its folder
         * @description The first file of the form is the body that `POST /api/v1/upload-plan` got. The others are the `lists` of that plan,
         *     each with its position as its name. Changes nothing.
         */
        post: operations["upload_details"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/upload-plan": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Plans the upload of a folder
         * @description Applies the rules of imports to the names of the files: leaves out trashes and caches of other programs, and finds
         *     the sidecars of each file for `beside` of `POST /api/v1/files`. Changes nothing.
         */
        post: operations["plan_uploads"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/uploads": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Begins a resumable upload
         * @description Follows tus 1.0. An upload is deleted a day after its last change.
         */
        post: operations["create_upload"];
        delete?: never;
        /** Says what the server supports of tus */
        options: operations["upload_options"];
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/uploads/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns how far an upload is
         * @description `HEAD` returns the same in `Upload-Offset` and `Upload-Length`. A request that still sends bytes is stopped.
         */
        get: operations["upload_progress"];
        put?: never;
        /**
         * Does what `X-HTTP-Method-Override` says
         * @description For clients that cannot send `PATCH` or `DELETE`. The other headers and the body are as for these.
         */
        post: operations["override_upload"];
        /** Cancels an upload */
        delete: operations["cancel_upload"];
        options?: never;
        head?: never;
        /**
         * Adds bytes to an upload
         * @description With the last byte, the file is stored as by `POST /files`, and `Kinfolio-Photo` has the photo's id.
         */
        patch: operations["continue_upload"];
        trace?: never;
    };
    "/api/v1/visits": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Opens a link
         * @description Sets a cookie for the other routes of this link. `link_password` (403) if its password is missing or wrong.
         */
        post: operations["begin_visit"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/visits/{link}/download": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns all photos and videos of a shared album as one ZIP
         * @description It has the same files as the single downloads. If any are missing, its last file lists them.
         */
        get: operations["shared_download"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/visits/{link}/files": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Adds a guest's photo or video to a shared album */
        post: operations["guest_upload"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/visits/{link}/photos": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the photos of a shared album */
        get: operations["shared_photos"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/visits/{link}/photos/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns a photo or video of a shared album */
        get: operations["shared_photo"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/watched": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the folders that this device watches */
        get: operations["watched_folders"];
        put?: never;
        /**
         * Watches a folder of this machine
         * @description The photos and videos that are in it or appear there are imported. Only for the app's window and `api.sock`.
         */
        post: operations["watch"];
        /** Stops watching a folder; its photos stay */
        delete: operations["unwatch"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/webhooks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the household's webhooks */
        get: operations["list_webhooks"];
        put?: never;
        /**
         * Creates a webhook
         * @description This device calls it whenever photos change, with `{"type": "photos.changed", "timestamp": …, "data": ChangesBody}`
         *     and the signature of Standard Webhooks. It repeats a call until the answer is 2xx.
         */
        post: operations["create_webhook"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/webhooks/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Removes a webhook */
        delete: operations["remove_webhook"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/healthz": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Checks whether the node is running */
        get: operations["healthz"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/kinfolio-ca.crt": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns the household's root certificate
         * @description A browser or program that trusts it can use HTTPS with every device of the household. Each device has its key. A
         *     program that ignores its name constraints, as some Android apps do, accepts that key for any site.
         */
        get: operations["root_certificate"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/metrics": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns metrics for Prometheus */
        get: operations["metrics"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/readyz": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Checks whether the node should get requests
         * @description It needs no majority for that: without one it still shows photos and accepts changes.
         */
        get: operations["readyz"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
}
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        /** @description A device or a backup that has copies and is not in reach. */
        AbsentBody: {
            /** @description The id of a device, or that of a disk as in `bucket.disks`; `null` for a cloud. */
            id?: string | null;
            /** @description What it is. */
            kind: components["schemas"]["PlaceKind"];
            /** @description The name of a device, or the address of the backup. */
            name: string;
            /** @description Whether that is 90 days ago or more, so that its copies make no photo safe. */
            overdue: boolean;
            /** @description When it was last seen; `null` if that is not known. */
            seen_at?: string | null;
        };
        /** @description Which links, tokens and phones were switched on again. */
        AccessResumed: {
            /** @description `false` if no restore had switched any off. */
            resumed: boolean;
            /** @description Those that were revoked instead. */
            revoked: components["schemas"]["PausedBody"][];
            /** @description Those that work again. */
            working: components["schemas"]["PausedBody"][];
        };
        /** @description How a photo is shown. The values apply in this order. Absent ones change nothing, so `{}` resets the photo. */
        AdjustmentsBody: {
            /**
             * Format: int32
             * @description From -100 to 100. More is brighter.
             * @default null
             */
            brightness?: number | null;
            /** @default null */
            channels?: null | components["schemas"]["ChannelsBody"];
            /**
             * Format: int32
             * @description From -100 to 100. More sets light and dark further apart.
             * @default null
             */
            contrast?: number | null;
            /**
             * @description The part of that frame: `[left, top, right, bottom]`, each from 0 to 1.
             * @default null
             */
            crop?: number[] | null;
            /**
             * Format: int32
             * @description Degrees clockwise: 0, 90, 180 or 270.
             * @default 0
             */
            rotate?: number;
            /**
             * Format: double
             * @description Further degrees clockwise, from -45 to 45 in steps of 0.1. The picture is enlarged to fill its frame.
             * @default 0
             */
            straighten?: number;
            /** @default null */
            tone?: null | components["schemas"]["ToneBody"];
            /**
             * Format: int32
             * @description From -100 to 100. More is redder, and less is bluer.
             * @default null
             */
            warmth?: number | null;
        };
        /** @description The new admin token of this device. */
        AdminToken: {
            /** @description The secret. It is also in the file `api-token`. */
            token: string;
        };
        /**
         * @description Identifies a piece of advice.
         * @enum {string}
         */
        AdviceId: "lost" | "update" | "update_other" | "catching_up" | "repairing" | "copied" | "superseded" | "removed" | "disagree" | "left_out" | "read_only" | "stolen" | "old_secrets" | "access_paused" | "links_to_clean" | "much_damage" | "new_versions" | "new_disk" | "device_overdue" | "disk_overdue" | "cloud_overdue" | "folders_missing" | "folders_overdue" | "folders_trouble" | "folders_coming" | "set_up" | "set_up_or_turn_on" | "turn_on" | "wait_for_device" | "wait_for_disk" | "connect_disk" | "repair" | "same_disk" | "unknown_disk" | "keep_originals" | "resume" | "copying_to_device" | "copying_to_backup" | "set_up_for_folders" | "backing_up_folders" | "folders_and_one_pc" | "folders_and_other_pc" | "await_folder" | "metered";
        /** @description How old a person was. */
        Age: {
            /**
             * Format: int32
             * @description Full months beyond them.
             */
            months: number;
            /**
             * Format: int32
             * @description Full years.
             */
            years: number;
        };
        /** @description An album. */
        AlbumBody: {
            /**
             * Format: int64
             * @description Number of photos that were added to it, not counting the trash.
             */
            count: number;
            /** @description The photo that people chose as its cover. */
            cover?: components["schemas"]["PhotoCard"];
            /** @description With `periods=true`: the day, month or year of the earliest photo that was added to it and has a date. */
            first?: string;
            /** @description The folder that it is listed in. */
            folder?: string;
            /** @description The same of the latest one. */
            last?: string;
            /** @description The name. */
            name: string;
            /** @description The order of its photos. */
            order: components["schemas"]["OrderBody"];
            /** @description The search that finds all of its photos. */
            query: string;
            /**
             * @description If two devices have renamed it without knowing of each other: the name that does not count. It is there until
             *     the album is renamed again.
             */
            replaced_name?: string;
            /** @description For a smart album: the search whose results belong to it too. */
            search?: string;
            /** @description Whether it has a link that has not expired. */
            shared: boolean;
        };
        /** @description A change of an album's settings. Absent fields stay unchanged, and `null` removes a value. */
        AlbumChange: {
            /**
             * @description The id of its cover.
             * @default null
             */
            cover?: string | null;
            /**
             * @description The folder to list it in.
             * @default null
             */
            folder?: string | null;
            /** @default null */
            order?: null | components["schemas"]["OrderBody"];
            /**
             * @description A search whose results belong to it too.
             * @default null
             */
            search?: string | null;
        };
        /** @description An album at a glance. */
        AlbumOverview: {
            /** @description `[south, west, north, east]` of a sample of its photos, in degrees. */
            bbox?: number[];
            /** @description Number of its photos. Files that belong together count as one. */
            count: number;
            /** @description The cover that people chose, or else a photo that is not dark, blurred or a screenshot. */
            cover?: components["schemas"]["PhotoCard"];
            /** @description The day, month or year of its earliest photo with a date. */
            first?: string;
            /** @description The same of the latest one. */
            last?: string;
            /** @description Where the family stayed, in the order of time. Absent unless the album is about a journey with several stops. */
            stops?: components["schemas"]["AlbumStop"][];
        };
        /** @description A stop of a journey, with its day trips. */
        AlbumStop: {
            /** @description Its first day, such as `2024-07-03`. It lasts until the next stop begins. */
            first: string;
            /** @description The town, landmark or region, in English. */
            name: string;
        };
        /** @description The household's albums. */
        Albums: {
            /** @description By name. */
            albums: components["schemas"]["AlbumBody"][];
        };
        /** @description Groups of photos that look alike. */
        AlikeBody: {
            /** @description The groups on this page, largest first. */
            groups: components["schemas"]["GroupBody"][];
            /**
             * Format: int64
             * @description Number of groups on all pages. It can be too high until the last page, because groups of different documents are
             *     noticed only when their page is read.
             */
            total: number;
        };
        /** @description Another query that people may have meant. */
        AlternativeBody: {
            /** @description The whole query. */
            query: string;
            /** @description The word in which it differs. */
            word: string;
        };
        /** @description An unreachable device. */
        AwayDevice: {
            /** @description Its id. */
            id: string;
            /** @description When this device last had contact with it. */
            last_seen?: string | null;
            /** @description Its name. */
            name: string;
        };
        /** @description A disk or folder of this device. */
        BackupFolder: {
            /** @description Where a backup in it is, or should go. */
            backup: string;
            /** @description The paths of up to 1,000 folders in it, without hidden ones. */
            folders: string[];
            /**
             * Format: int64
             * @description The free space.
             */
            free_bytes: number;
            /** @description Whether one is there, of any household. */
            has_backup: boolean;
            /** @description Whether the library is on the same physical disk. */
            on_library_disk: boolean;
            /** @description The folder above it. */
            parent?: string | null;
            /** @description Its path. */
            path: string;
            shared_disk?: null | components["schemas"]["SharedDisk"];
        };
        /** @description A place for the backup. */
        BackupLocation: {
            /** @description The absolute path of a folder, `s3://bucket/prefix` or `az://container/prefix`. */
            bucket: string;
            credentials?: null | components["schemas"]["CloudCredentials"];
        };
        /** @description What a test has found. */
        BackupTested: {
            /** @description Whether the store can vote. Always `false` after a test that only reads. */
            can_vote: boolean;
            /** @description Whether a backup is there, of any household. */
            has_backup: boolean;
            /** @description What the cloud does that people should know. Left out if there is nothing, and after a test that only reads. */
            remarks?: components["schemas"]["RemarkBody"][];
        };
        /**
         * @description What a photo has besides its picture.
         * @enum {string}
         */
        Badge: "live" | "motion" | "raw" | "edited" | "extras";
        /** @description The photos that one sender added on one day. */
        BatchBody: {
            /** @description The number of its photos. */
            count: number;
            /** @description Such as `2026-03-11`. */
            day: string;
            /** @description The id of the sender. */
            sender: string;
        };
        /**
         * @description Why a device does not have everything.
         * @enum {string}
         */
        BehindBody: "no_network" | "unreachable" | "catching_up" | "paused" | "paused_elsewhere" | "copying";
        /** @description A person's birthday. */
        BirthdayBody: {
            /** @description `YYYY-MM-DD`. */
            birthday: string;
            /** @description The person. */
            name: string;
        };
        /** @description A person's new birthday. */
        BirthdayChange: {
            /** @description `YYYY-MM-DD`; `null` removes it. */
            birthday: string | null;
        };
        /** @description The known birthdays. */
        Birthdays: {
            /** @description By name. */
            birthdays: components["schemas"]["BirthdayBody"][];
        };
        /** @description A block without its edits. */
        BlockBody: {
            /**
             * Format: int64
             * @description Number of its edits.
             */
            edits: number;
            /** @description SHA-256 of its header. */
            hash: string;
            /**
             * Format: int64
             * @description Its height.
             */
            height: number;
            /** @description The hash of the previous block; zeros at height 0. */
            prev: string;
            /** @description The device that proposed it. */
            proposer: string;
            /** @description When it was proposed, by the proposer's clock. */
            timestamp: string;
        };
        /** @description A block with its edits. */
        BlockDetail: {
            /** @description Its edits, in order. */
            edits: components["schemas"]["EditBody"][];
            /** @description SHA-256 of its header. */
            hash: string;
            /**
             * Format: int64
             * @description Its height.
             */
            height: number;
            /** @description The hash of the previous block; zeros at height 0. */
            prev: string;
            /** @description The device that proposed it. */
            proposer: string;
            /** @description When it was proposed, by the proposer's clock. */
            timestamp: string;
        };
        /** @description `block`: the catalogue has reached a block. */
        BlockEvent: {
            /**
             * Format: int64
             * @description Its height.
             */
            height: number;
            /** @description The chain's tip. */
            tip: string;
        };
        /** @description The state of the bucket, as this device sees it. */
        BucketBody: {
            /**
             * Format: int64
             * @description Number of originals that its provider has archived. A restore cannot read them, so they make no photo safe.
             */
            archived?: number;
            /**
             * Format: int64
             * @description Number of ledger blocks in the bucket, starting with the first one; `null` until it is known.
             */
            blocks?: number | null;
            /**
             * Format: int64
             * @description Number of blocks of this device's chain that are missing in the bucket; `null` until it is known.
             *     Pending changes that it lacks count as one more, so 0 always means that it has everything.
             */
            blocks_behind?: number | null;
            /** @description Its address; `null` if the configured address is not valid. */
            bucket?: string | null;
            /**
             * Format: int64
             * @description Number of pending changes on this device that are missing in the bucket.
             */
            changes_behind?: number;
            /** @description Whether it is a folder whose disk is not connected. `trouble` says so too, but that is normal for a backup disk. */
            disconnected?: boolean;
            /** @description The disks used in rotation at its address, if that is a folder. */
            disks?: components["schemas"]["DiskBody"][];
            /** @description Whether its files are encrypted; until the bucket has responded, the household's setting. */
            encrypted: boolean;
            /**
             * Format: int64
             * @description Number of originals that this device could not store because of a problem with the original itself.
             */
            failed: number;
            /** @description Only in `GET /api/v1/tasks`, and only with a problem: whether this device has no credentials for the cloud. */
            lacks_credentials?: boolean | null;
            /** @description Devices whose changes wait for a person. */
            late?: components["schemas"]["LateChangesBody"][];
            /** @description Whether a restore from it would leave out this device's photos and changes. It is no copy of them meanwhile. */
            leaves_out_history?: boolean;
            /**
             * Format: int64
             * @description Their length in bytes.
             */
            new_version_bytes?: number;
            /**
             * Format: int64
             * @description Those of `waiting` that are new versions of photos which the bucket has. There are so many that this device
             *     stores them only after `back_up_versions` in `PATCH /api/v1/household`.
             */
            new_versions?: number;
            /**
             * @description Whether it is a folder on the library's physical disk, or may be. Its copies then make no photo of this device
             *     safe.
             */
            on_library_disk?: boolean;
            /**
             * Format: int64
             * @description Number of the household's originals that are known to be there; `null` until they are counted.
             */
            originals?: number | null;
            /**
             * @description Whether `refused` is about a disk that is connected, and not about an empty mount point. Unless it has another
             *     household's backup, `add_disk` or `replace_disk` in `PATCH /api/v1/household` starts a backup on it.
             */
            other_disk?: boolean;
            refused?: null | components["schemas"]["RefusedBody"];
            /** @description When this device last read everything that a restore needs, with a sample of the originals, and all was well. */
            rehearsed_at?: string | null;
            /** @description What its cloud does that people should know, although nothing fails. */
            remarks?: components["schemas"]["RemarkBody"][];
            shared_disk?: null | components["schemas"]["SharedDisk"];
            /**
             * Format: int64
             * @description Number of originals that this device has stored there since it started.
             */
            stored: number;
            /** @description The problem and what to do; `null` if no problem is known. */
            trouble?: string | null;
            /** @description The stable code of `trouble`, if it has one. */
            trouble_code?: string | null;
            trouble_said?: null | components["schemas"]["SaidBody"];
            /** @description Whether it has a vote in the household. */
            votes: boolean;
            /**
             * Format: int64
             * @description Number of the household's originals that are not known to be there, whether or not the bucket responds; `null`
             *     until they are counted.
             */
            waiting?: number | null;
        };
        /** @description Cameras that took photos. */
        Cameras: {
            /** @description Brand and model, most frequent first. */
            cameras: components["schemas"]["Counted"][];
        };
        /**
         * @description A kind of proposal.
         * @enum {string}
         */
        CardName: "copies" | "clutter" | "clocks" | "dates" | "places" | "folders" | "trips" | "captions" | "twins" | "stacks";
        /** @description The cards and cameras that are plugged in. */
        Cards: {
            /** @description The paths of their `DCIM` folders. */
            cards: string[];
            /** @description For each of these paths, the folders beside it in which the camera keeps videos. Import them too. */
            video_folders: {
                [key: string]: string[];
            };
        };
        /** @description One step of the check whether a client trusts the household's root certificate. */
        CertificateCheck: {
            /** @description Whether to send the request again. If not, the client trusts the root, or this connection does not rely on it. */
            repeat: boolean;
        };
        /** @description A change of one or more photos; absent fields stay unchanged. */
        ChangeBody: {
            /** @description Only in answers: whether the change accepted or dismissed a proposal. An accepted date or place is a guess. */
            accepted?: boolean | null;
            /** @description Albums to add the photo to. */
            add_albums?: string[];
            /** @description People to add. */
            add_people?: string[];
            /** @description Tags to add; `/` makes a hierarchy. */
            add_tags?: string[];
            adjustments?: null | components["schemas"]["AdjustmentsBody"];
            /** @description Whether it is left out of the timeline. */
            archived?: boolean | null;
            /** @description The new caption; empty removes it. */
            caption?: string | null;
            /** @description Only in answers: decisions about faces. `POST /api/v1/face-decisions` makes them. */
            faces?: components["schemas"]["FaceMarkBody"][];
            /** @description Whether it is a favourite. */
            favorite?: boolean | null;
            /** @description Values of custom fields by name, with numbers as numbers or text; `null` removes a value. */
            fields?: {
                [key: string]: string | null;
            };
            /** @description Whether it is hidden. With this or `archived`, the change applies to all files of a photo. */
            hidden?: boolean | null;
            /** @description `[lat, lon]` in degrees; `null` removes the position. */
            position?: number[] | null;
            /**
             * Format: int32
             * @description The new rating, 0 (none) to 5.
             */
            rating?: number | null;
            /** @description Albums to remove the photo from. */
            remove_albums?: string[];
            /** @description People to remove. */
            remove_people?: string[];
            /** @description Tags to remove. */
            remove_tags?: string[];
            /** @description `true`: the file does not belong to another one, though it seems so, and is shown on its own. */
            separate?: boolean | null;
            /** @description The camera's local time, RFC 3339; use `-00:00` or no offset if it is unknown. Or only the day, month or year. */
            taken_at?: string | null;
            /** @description The new title; empty removes it. */
            title?: string | null;
            /** @description `true` moves it to the trash, `false` restores it. */
            trash?: boolean | null;
            /** @description Only in answers: what has happened to the photo's versions. */
            version?: components["schemas"]["VersionEvent"];
        };
        /** @description The photos that have changed after a height. */
        ChangesBody: {
            /**
             * Format: int64
             * @description The height up to which the list is complete. Continue with it as `since`.
             */
            height: number;
            /** @description Their ids, each once, in the order of their last change. */
            ids: string[];
            /** @description Whether there are blocks after that height. */
            more: boolean;
            /** @description Whether the list begins at the start, because this device's ledger is shorter than `since`. */
            restarted: boolean;
        };
        /** @description Levels for each colour. */
        ChannelsBody: {
            /** @description For blue. */
            blue: components["schemas"]["ToneBody"];
            /** @description For green. */
            green: components["schemas"]["ToneBody"];
            /** @description For red. */
            red: components["schemas"]["ToneBody"];
        };
        /** @description What to check. */
        CheckBody: {
            /** @description Files, folders and archives, as for an import. */
            paths: string[];
        };
        /** @description Progress and result of a check. */
        CheckJob: {
            /**
             * @description Once it has ended: the devices and backup disks that could not be looked at, and that decide whether some file
             *     is safe.
             */
            absent?: components["schemas"]["AbsentBody"][];
            /** @description Whether it is done, has found files, and all of them are safe or left out. */
            all_safe: boolean;
            /**
             * Format: int64
             * @description The number of files so far. Each is in one of the lists.
             */
            found: number;
            /** @description Sixteen hex digits. */
            id: string;
            /** @description The worst first. */
            lists: components["schemas"]["CheckedFiles"][];
            /** @description Whether it is done, some files are safe, and all others are left out or could not be checked (`rejected`). */
            rest_safe?: boolean;
            /** @description Its current state. */
            state: components["schemas"]["ImportState"];
        };
        /** @description The files with one verdict. */
        CheckedFiles: {
            /**
             * Format: int64
             * @description Their number.
             */
            count: number;
            /** @description The first thousand, once the check has ended. */
            files: components["schemas"]["Rejected"][];
            /** @description The verdict. */
            name: components["schemas"]["ListName"];
        };
        /** @description What opens a cloud. */
        CloudCredentials: {
            /** @description The access key id of S3, or the storage account of Azure. */
            account: string;
            /** @description The server of another provider than Amazon or Microsoft. It needs TLS, unless it begins with `http://`. */
            endpoint?: string;
            /** @description The region of S3. */
            region?: string;
            /** @description The secret access key of S3; an account key or a SAS token of Azure. */
            secret: string;
        };
        /** @description A link in a cloud, without its address. */
        CloudLinkBody: {
            /** @description The current name of its album; `null` for a selection, or if the album was removed. */
            album?: string | null;
            /** @description When it was created. */
            created_at: string;
            /** @description When the cloud ends it. */
            expires_at: string;
            /** @description Sixteen hex digits. */
            id: string;
            /**
             * Format: int64
             * @description How many photos it was made with, without those whose files are deleted.
             */
            photos: number;
            /**
             * Format: int64
             * @description How many of its photos were taken away, and can be seen until a device has deleted their files.
             */
            photos_to_remove: number;
            /** @description Where it is in its life. */
            state: components["schemas"]["CloudLinkState"];
            /** @description The name that its album had, or empty for a selection. */
            title: string;
        };
        /**
         * @description Where a link in a cloud is in its life.
         * @enum {string}
         */
        CloudLinkState: "uploading" | "open" | "revoking" | "ended";
        /** @description The household's cloud for links, and the links in it. */
        CloudLinks: {
            /** @description The address of the bucket for new links. Without one, no such link can be created. */
            bucket?: string | null;
            /** @description The links that may still have files in the cloud, the oldest first. */
            links: components["schemas"]["CloudLinkBody"][];
            /** @description Whether that bucket was named for links. Otherwise it is the backup. */
            named: boolean;
            /** @description The latest uploads that were started with the caller's credentials since this device was started. */
            uploads: components["schemas"]["LinkUpload"][];
        };
        /** @description Photos that are close together at this zoom level. */
        ClusterBody: {
            /** @description If it was edited: the value for `adjust` in the addresses of its pictures. */
            adjusted?: string;
            /** @description The bounding box: `[south, west, north, east]`. */
            bbox: number[];
            /**
             * Format: int64
             * @description Number of photos.
             */
            count: number;
            /** @description The newest photo, to show as a preview. */
            id: string;
            /** @description The centre: `[lat, lon]` in degrees. */
            position: number[];
        };
        /** @description A field that two devices changed without knowing of each other's change. */
        ConflictBody: {
            /** @description The field's name, as in a change. */
            field: string;
            /** @description The current value, which is the later one. */
            kept: components["schemas"]["WrittenBody"];
            /** @description The replaced values, oldest first. */
            replaced: components["schemas"]["WrittenBody"][];
        };
        /** @description The conditions in spite of which work goes on. */
        ContinueAnyway: {
            /**
             * @description Continue until the computer sleeps, or is on a network that is not metered.
             * @default false
             */
            metered?: boolean;
            /**
             * @description Continue until the computer is plugged in again.
             * @default false
             */
            on_battery?: boolean;
        };
        /** @description A name and its number of photos. */
        Counted: {
            /**
             * Format: int64
             * @description Number of photos, not counting the trash.
             */
            count: number;
            /** @description The name. */
            name: string;
        };
        /** @description The report that a person has dealt with. */
        DamageDismissed: {
            /** @description The path of its folder. */
            folder: string;
        };
        /** @description What the status says about the damaged files on this device. */
        DamageSummary: {
            /**
             * Format: int64
             * @description Their number in all folders.
             */
            files: number;
            /** @description The name of their folder. If there are several, it has the first three names, with commas between them. */
            folder: string;
            /** @description Whether one folder has so many that this can be ransomware or a failing disk. */
            many: boolean;
        };
        /** @description A folder with damaged files. They were not imported. */
        DamagedFolder: {
            /**
             * Format: int64
             * @description The number of the damaged files.
             */
            files: number;
            /**
             * Format: int64
             * @description For how many of them the good file can be written to a folder.
             */
            good: number;
            /**
             * Format: int64
             * @description For how many no good file is left. The photos of the remaining ones are hidden or in the trash.
             */
            lost: number;
            /** @description Whether they are so many that this can be ransomware or a failing disk. */
            many: boolean;
            /** @description The paths of the first 20 in that folder. Those of hidden and trashed photos are left out. */
            names: string[];
            /** @description Its path. */
            path: string;
            /** @description Whether Kinfolio has stopped following the folder. */
            stopped: boolean;
        };
        /** @description The folders of this device that have damaged files. */
        DamagedFolders: {
            /** @description The one with the most is first. */
            folders: components["schemas"]["DamagedFolder"][];
        };
        /** @description The main place of a day. */
        DayPlace: {
            /** @description `yyyy-mm-dd`, by the cameras' local time. */
            day: string;
            /** @description `Town, Region, Country`, as in a photo's record; repeated names are left out. */
            place: string;
        };
        /** @description The result of a decision. */
        Decided: {
            /** @description Pass it to `POST /undo` to take back exactly this decision. Absent if there is nothing to undo. */
            action?: string;
            /** @description The id of the group that the faces are in now, if they are in one. */
            group: string | null;
            /**
             * Format: int64
             * @description The height that shows it.
             */
            height: number;
            /**
             * Format: int64
             * @description Number of photos with a face that it is about.
             */
            photos: number;
            /** @description Whether it is in the chain. */
            state: components["schemas"]["State"];
        };
        /** @description The result of defining a field or search. */
        Defined: {
            /** @description Whether the definition is in the chain. */
            state: components["schemas"]["State"];
        };
        /** @description The photos whose files in place somebody has deleted, and that nobody was asked about yet. */
        DeletedFiles: {
            /** @description Their ids. */
            ids: string[];
        };
        /** @description What becomes of photos whose files in place were deleted. */
        DeletedFilesAnswer: {
            /** @description The photos that the answer is about. Those that are not in the list any more are passed over. */
            ids: string[];
            /** @description Whether they go to the trash. Otherwise they stay. */
            trash: boolean;
        };
        /** @description A device. */
        DeviceBody: {
            /** @description Its id, hex. */
            id: string;
            /** @description Its name. */
            name: string;
            /** @description `voter` or `observer`. */
            role: string;
        };
        /** @description A change of a device; absent fields stay unchanged. */
        DeviceChange: {
            /**
             * @description Where the responding device looks for it first: an IP address or a DNS name, with a port unless that is 8788.
             *     An empty text removes it.
             * @default null
             */
            address?: string | null;
            /**
             * @description The new name.
             * @default null
             */
            name?: string | null;
            /**
             * @description Which originals it keeps: `all`, `recent` or `recent:DAYS` (favourites, and photos taken or added within that
             *     many days, 90 by default) or `on-demand`.
             * @default null
             */
            placement?: string | null;
            /** @default null */
            role?: null | components["schemas"]["RoleBody"];
        };
        /** @description Result of removing a device. */
        DeviceRemoved: {
            /** @description What has ended with it. */
            revoked: components["schemas"]["RevokedBody"];
            /** @description Whether it is in the chain. */
            state: components["schemas"]["State"];
        };
        /** @description `devices`: a device connected or disconnected, or the household's members changed. */
        DevicesEvent: {
            /** @description Number of members. */
            members: number;
            /** @description Whether these are enough to agree on a block. */
            quorum: boolean;
            /** @description Number of reachable members, including this device. */
            reachable: number;
        };
        /** @description A backup disk that is used in rotation with others at one address. */
        DiskBody: {
            /** @description Its id, or `first`. */
            disk: string;
            /** @description Whether it is connected to this device. */
            here: boolean;
            /**
             * Format: int64
             * @description Number of originals that are known to be on it.
             */
            originals: number;
            /** @description When this device last stored part of the ledger there; `null` if it never did. */
            seen_at?: string | null;
            /**
             * Format: int64
             * @description Those of them that are neither on a device nor on another disk. They count as lost if it is replaced.
             */
            sole_originals?: number;
        };
        /** @description A prepared download. */
        DownloadBody: {
            /** @description If the query matches no photo: the same query with similar names. */
            did_you_mean?: components["schemas"]["AlternativeBody"][];
            /**
             * Format: int64
             * @description The hidden files in it.
             */
            hidden: number;
            /** @description The path of the ZIP. */
            url: string;
        };
        /** @description Why models have not arrived. */
        DownloadProblemBody: {
            /**
             * Format: int64
             * @description For `no_space`: how many bytes must be freed.
             */
            bytes?: number | null;
            /** @description The kind of problem. */
            code: components["schemas"]["DownloadProblemCode"];
            /** @description What happened and what to do, in English. */
            detail: string;
        };
        /**
         * @description A kind of problem with a download.
         * @enum {string}
         */
        DownloadProblemCode: "interrupted" | "altered" | "no_space" | "unwritable";
        /** @description An edit in the chain. */
        EditBody: {
            /** @description The device that made it. */
            device: string;
            /** @description The incarnation of the device's process. */
            incarnation: string;
            /** @description `founding`, `opaque`, `membership` or `task`. */
            kind: string;
            /**
             * @description The payload: opaque payloads in base64, others as text. `null` if it is about a hidden photo, and, without the
             *     scope `admin`, if it is about tokens or links.
             */
            payload?: string | null;
            /**
             * Format: int64
             * @description Its number within that incarnation.
             */
            seq: number;
        };
        /** @description A change of many photos, selected by ids or by a query. */
        EditsBody: {
            /** @description What to change. */
            change: components["schemas"]["ChangeBody"];
            /** @description Photos to leave out even if `query` finds them; cannot be combined with `ids`. */
            except?: string[] | null;
            /** @description Whether all files that belong to these photos are meant as well, such as the video of a Live Photo. */
            group?: boolean;
            /** @description Photo ids; either these or `query`. */
            ids?: string[] | null;
            /** @description A search; either this or `ids`. An empty one finds every photo that is not in the trash. */
            query?: string | null;
        };
        /** @description Result of a bulk edit. */
        EditsDone: {
            /** @description Pass it to `POST /undo` to take back exactly this change. Absent if there is nothing to undo. */
            action?: string;
            /**
             * Format: int64
             * @description For an edit of only tags, albums and people: how many of `photos` were like that already. Absent if none was.
             */
            already?: number;
            /** @description If the query matches no photo: the same query with similar names, such as the tag `never delete` for `delete`. */
            did_you_mean?: components["schemas"]["AlternativeBody"][];
            /**
             * Format: int64
             * @description The chain height that includes the edit; this device's height while it is pending.
             */
            height: number;
            /**
             * Format: int64
             * @description Number of changed photos.
             */
            photos: number;
            /** @description When photos are hidden: the ids of their copies that are still shown, such as smaller ones for an e-mail. */
            shown_copies?: string[];
            /** @description Whether it is in the chain. */
            state: components["schemas"]["State"];
            /**
             * @description When the best of several photos is kept: the names of the files that did not go to the trash, because the kept
             *     photo has no such RAW file, video or original.
             */
            stayed?: string[];
            /** @description Whether all of them had these values already. Undo passes over such an edit. */
            unchanged?: boolean;
        };
        /** @description The state of an entry. */
        EntryBody: {
            /** @description The edit's id: device, incarnation and number. */
            edit: string;
            /** @description The hash of that block. */
            hash?: string | null;
            /**
             * Format: int64
             * @description The height of its block, once it is in one.
             */
            height?: number | null;
            /** @description Whether it is in a block. */
            state: components["schemas"]["State"];
        };
        /**
         * @description The photos to export, selected by ids or by a query. A query finds hidden photos only if it has `is:hidden`, or
         *     if it is empty and the format is not `jpeg`.
         */
        ExportBody: {
            /** @description Whether the XMP file of a raw file is called `Nikon.xmp`, as Lightroom expects, instead of `Nikon.NEF.xmp`. */
            adobe_names?: boolean;
            /** @description The value of `{album}`. By default it is an album that the query names, or else a photo's first one. */
            album?: string | null;
            /** @description Whether to write these details into the copies of JPEG, PNG and WebP files. Other files get an XMP file. */
            embed?: boolean;
            /**
             * @description With `{album}`: whether a photo is written into each of its albums. By default it is, unless `album` or the
             *     query names an album.
             */
            every_album?: boolean | null;
            /** @description Photos to leave out even if `query` finds them; cannot be combined with `ids`. */
            except?: string[] | null;
            /** @description Whether each written file gets the time of its photo; true by default. */
            file_times?: boolean | null;
            /** @description The form of the files. By default, edited photos are JPEG and all others their originals. */
            files?: components["schemas"]["FormatBody"];
            /** @description Whether all files that belong to these photos are meant as well, such as the video of a Live Photo. */
            group?: boolean;
            /** @description Photo ids; either these or `query`. */
            ids?: string[] | null;
            /** @description A search; either this or `ids`. An empty one finds every photo that is not in the trash. */
            query?: string | null;
            /** @description Whether to write each photo's tags, caption and other details to an XMP file beside it. */
            sidecars?: boolean;
            /**
             * @description Path of each file in that folder, with `{yyyy}`, `{mm}`, `{dd}`, `{name}`, `{stem}`, `{ext}`, `{id}`,
             *     `{album}` or `{folder}`; `{name}` by default.
             */
            template?: string | null;
            /** @description The target folder, created if missing: an absolute path, or a `file://` URL. */
            to: string;
            /** @description Has no effect: `embed` always corrects or removes the date, place and caption in EXIF and IPTC. */
            update_exif?: boolean;
        };
        /** @description Progress of an export. */
        ExportJob: {
            /**
             * Format: int64
             * @description Bytes of originals written.
             */
            bytes: number;
            /** @description The stable code of that error. */
            code?: string | null;
            /** @description The name of the photo that was started last. */
            current?: string | null;
            /** @description If the query matches no photo: the same query with similar names. */
            did_you_mean?: components["schemas"]["AlternativeBody"][];
            /**
             * Format: int64
             * @description Of those, edited photos that were written as JPEG instead.
             */
            edited?: number;
            /**
             * Format: int64
             * @description Copies with the details in them.
             */
            embedded?: number;
            /** @description The reason, if it failed. */
            error?: string | null;
            /**
             * Format: int64
             * @description Originals written.
             */
            exported: number;
            /** @description The first ten thousand of those, each with the reason; in events, the last hundred of these. */
            failed: components["schemas"]["NotExported"][];
            /**
             * Format: int64
             * @description Number of photos that could not be read or written; `failed` may contain only some of them.
             */
            failed_count: number;
            /**
             * Format: int64
             * @description Photos to export.
             */
            found: number;
            /**
             * Format: int64
             * @description Of those, hidden ones.
             */
            hidden?: number;
            /**
             * Format: int64
             * @description Files that the query finds and that are left out, because they are hidden or may contain a hidden photo.
             */
            hidden_left_out?: number;
            /** @description Sixteen hex digits. */
            id: string;
            /**
             * Format: int64
             * @description Photos that got an XMP file because the details could not be written into the copy.
             */
            not_embedded?: number;
            /**
             * Format: int64
             * @description Originals that already existed intact in the folder.
             */
            present: number;
            /**
             * Format: int64
             * @description Processed photos: `exported + present + failed_count`.
             */
            processed: number;
            /**
             * Format: double
             * @description Seconds since the start, or the total duration.
             */
            seconds: number;
            /**
             * Format: int64
             * @description XMP files that were damaged when they were imported. They are beside the new ones, with the ending `.damaged`.
             */
            sidecars_damaged?: number;
            /**
             * Format: int64
             * @description XMP files of other programs, which are not overwritten.
             */
            sidecars_left: number;
            /** @description Its current state. */
            state: components["schemas"]["ExportState"];
            /** @description The target folder. */
            to: string;
            /** @description Photos whose copies are not quite as asked for, such as under another name. The same limits apply. */
            warned?: components["schemas"]["NotExported"][];
        };
        /**
         * @description The state of an export.
         * @enum {string}
         */
        ExportState: "running" | "done" | "cancelled" | "failed";
        /** @description All exports since the node started. Only the last twenty finished ones are kept. */
        Exports: {
            /** @description Oldest first. */
            exports: components["schemas"]["ExportJob"][];
        };
        /** @description Exposure settings of a photo. */
        ExposureBody: {
            /**
             * Format: double
             * @description Exposure time in seconds.
             */
            exposure_time_s?: number | null;
            /**
             * Format: float
             * @description Aperture (f-number).
             */
            f_number?: number | null;
            /** @description Whether the flash fired. */
            flash?: boolean | null;
            /**
             * Format: float
             * @description Focal length in millimetres.
             */
            focal_length_mm?: number | null;
            /**
             * Format: int32
             * @description ISO sensitivity.
             */
            iso?: number | null;
        };
        /**
         * @description What is decided about faces.
         * @enum {string}
         */
        FaceAction: "name" | "merge" | "split" | "reject" | "hide" | "show" | "cover";
        /** @description A face. */
        FaceBody: {
            /** @description Left, top, right and bottom, in ten-thousandths of the upright picture without adjustments. */
            area: number[];
            /** @description The id of its group. */
            group: string;
            /** @description Who it is, if the photo has that name. */
            person: string | null;
            /** @description The photo's id. */
            photo: string;
            /** @description Who it resembles, if nobody has confirmed that. */
            suggested: string | null;
        };
        /** @description A decision about all faces of `groups`, and about `faces`. */
        FaceDecision: {
            /** @description What is decided. */
            action: components["schemas"]["FaceAction"];
            /** @description Single faces. */
            faces?: components["schemas"]["FaceRef"][];
            /** @description Ids of groups. */
            groups?: string[];
            /** @description With `name`: the person. If there is one with this name, the faces are added. */
            name?: string | null;
        };
        /** @description A person, with or without a name. */
        FaceGroup: {
            /** @description `YYYY-MM-DD`. */
            birthday: string | null;
            cover: null | components["schemas"]["FaceRef"];
            /** @description Whether somebody has hidden it. */
            hidden: boolean;
            /** @description `person:NAME`, or a number in hexadecimal. The same on all devices. */
            id: string;
            /** @description The person's name. */
            name: string | null;
            /**
             * Format: int64
             * @description Number of photos, including suggestions.
             */
            photos: number;
            /**
             * Format: int64
             * @description Number of faces that nobody has confirmed.
             */
            suggestions: number;
        };
        /** @description The household's people. */
        FaceGroups: {
            /** @description Those with names first. */
            groups: components["schemas"]["FaceGroup"][];
        };
        /** @description A recorded decision about a face. */
        FaceMarkBody: {
            /** @description Where the face is. */
            area: number[];
            /** @description The person that it names. */
            name: string | null;
            /** @description What was decided. */
            verdict: components["schemas"]["FaceVerdict"];
        };
        /** @description The place of a face. */
        FaceRef: {
            /** @description Left, top, right and bottom, in ten-thousandths of the upright picture without adjustments. */
            area: number[];
            /** @description The photo's id. */
            photo: string;
        };
        /**
         * @description What a decision says about one face.
         * @enum {string}
         */
        FaceVerdict: "is" | "is_not" | "group" | "hidden" | "shown" | "cover";
        /** @description Common properties of the results, most frequent first. */
        FacetsBody: {
            /** @description Albums. */
            albums: components["schemas"]["Counted"][];
            /** @description Cameras. */
            cameras: components["schemas"]["Counted"][];
            /** @description People. */
            people: components["schemas"]["Counted"][];
            /** @description Places: town, region, country. */
            places: components["schemas"]["Counted"][];
            /** @description Tags. */
            tags: components["schemas"]["Counted"][];
            /** @description Years of capture, latest first. */
            years: components["schemas"]["Counted"][];
        };
        /** @description A custom field. */
        FieldBody: {
            /** @description With `choice`: the options. */
            choices?: string[];
            /**
             * Format: int64
             * @description Number of photos with a value; ignored in requests.
             */
            readonly count?: number;
            /** @description Its name, as in `field.NAME:`. */
            name: string;
            /** @description The type of its values. */
            type: components["schemas"]["FieldKind"];
        };
        /** @description A new type for a field. */
        FieldChange: {
            /** @description With `choice`: the options. */
            choices?: string[];
            /** @description The type of its values. */
            type: components["schemas"]["FieldKind"];
        };
        /**
         * @description The type of a field.
         * @enum {string}
         */
        FieldKind: "text" | "number" | "date" | "choice";
        /** @description The household's custom fields. */
        Fields: {
            /** @description By name. */
            fields: components["schemas"]["FieldBody"][];
            /**
             * @description Fields that the household has not defined but that imported files have values for. Each can be defined as it
             *     is listed here.
             */
            offered?: components["schemas"]["FieldBody"][];
        };
        /** @description What an export says about one file. */
        FileDetails: {
            /** @description Its position in the paths, from 0. */
            file: number;
            /** @description A text to send as a further sidecar. `null` if the file is left out. */
            sidecar?: string | null;
            /** @description What to tell people about the file, or why it is left out. */
            warning?: string | null;
            /** @description The same for translation. */
            warning_said: components["schemas"]["SaidBody"][];
        };
        /** @description Which files to list, and where. */
        FileListBody: {
            /** @description The ids of imports or checks. */
            jobs: string[];
            list?: null | components["schemas"]["ListName"];
            /** @description The absolute path of a text file to write, with a path and its reason on each line. */
            to?: string | null;
        };
        /**
         * @description What a file is to the photo or video that it belongs to.
         * @enum {string}
         */
        FileRole: "edited" | "photo" | "raw" | "video" | "companion" | "notes" | "file";
        /** @description The transfers in one direction. */
        FlowBody: {
            /**
             * Format: int64
             * @description About how much is left.
             */
            bytes_left: number;
            /**
             * Format: int64
             * @description The average of the last ten seconds.
             */
            bytes_per_second: number;
            /**
             * Format: int64
             * @description How long that takes at this speed; `null` while nothing moves.
             */
            seconds_left?: number | null;
        };
        /** @description Where a folder is now. */
        FolderChoice: {
            /** @description Take it even if it has less than half of the files. */
            anyway?: boolean;
            /** @description Its absolute path, or that of a folder above it. */
            path: string;
        };
        /** @description What a chosen folder has. */
        FolderChosen: {
            /**
             * Format: int64
             * @description The files that were found. The question stays for the others.
             */
            found: number;
            /**
             * Format: int64
             * @description The files that were looked for.
             */
            sought: number;
        };
        /** @description The folder into which files are being written. */
        FolderComing: {
            /**
             * Format: int64
             * @description The files that are written there.
             */
            files: number;
            /** @description Its id. */
            id: string;
            /**
             * Format: int64
             * @description The other files. Hidden and trashed photos stay in the library, and some photos may have no copy.
             */
            left_out: number;
            /** @description Its path. */
            path: string;
        };
        /** @description Where the files of a lost folder are to be written. */
        FolderDestination: {
            /** @description The absolute path of an existing folder. A new one with the old name is made in it. */
            path: string;
        };
        /** @description Why a folder is given up. */
        FolderGivenUp: {
            /** @description Whether a person has deleted its files. Then `GET /api/v1/deleted-files` lists their photos. */
            deleted?: boolean;
        };
        /** @description A folder whose files a device reads where they are. */
        FolderInPlace: {
            /** @description Whether a person can answer for it on this device. Otherwise it is described as its device has last recorded it. */
            answered_here: boolean;
            /** @description The id of its device. */
            device: string;
            /** @description The name of that device; `null` once it is removed. */
            device_name?: string | null;
            /** @description The serial number or UUID of its disk, or the server and name of its share; `null` if the system tells none. */
            disk?: string | null;
            /**
             * Format: int64
             * @description The number of its files.
             */
            files: number;
            /** @description Whether new photos in it are added. */
            followed: boolean;
            /**
             * Format: int64
             * @description How many were deleted since that was last asked for.
             */
            freed: number;
            /** @description Whether those copies are being deleted. */
            freeing: boolean;
            /** @description Its id. It stays when the folder moves. */
            id: string;
            /**
             * Format: int64
             * @description How many of them the question is about.
             */
            missing: number;
            /**
             * Format: int64
             * @description Their length in bytes.
             */
            missing_bytes: number;
            /** @description The folder inside it that they were all in. Absent if there is none, or the whole folder is gone. */
            missing_in?: string | null;
            /** @description The name with which the folders of its photos begin. It is empty for a whole disk, and for single files. */
            name: string;
            /** @description Where it was last found on its device. It is empty if that is unknown. */
            path: string;
            question?: null | components["schemas"]["FolderQuestion"];
            /** @description When it was last seen; `null` if that is unknown. */
            seen_at?: string | null;
            /**
             * Format: int64
             * @description Their length in bytes.
             */
            spare_bytes: number;
            /**
             * Format: int64
             * @description How many of its files the library has as copies too, while a backup on another disk has them.
             */
            spare_copies: number;
            /** @description What has become of it. */
            state: components["schemas"]["FolderStateName"];
            /** @description A folder that may be the answer. */
            suggestion?: string | null;
            /**
             * Format: int64
             * @description How many files are still to be written there from the backup.
             */
            to_get_back: number;
            /** @description Why files could not be written, or copies not be deleted. */
            trouble?: string | null;
            /** @description The stable code of `trouble`, if it has one. */
            trouble_code?: string | null;
            trouble_said?: null | components["schemas"]["SaidBody"];
        };
        /**
         * @description Why a person has to say where a folder is now.
         * @enum {string}
         */
        FolderQuestion: "folder_gone" | "files_gone" | "files_moved" | "unreadable" | "two_disks" | "copy_found" | "overdue" | "device_gone";
        /**
         * @description What has become of a folder in place.
         * @enum {string}
         */
        FolderStateName: "here" | "away" | "missing" | "given_up";
        /** @description The folders in place of all devices. */
        FoldersInPlace: {
            /** @description Those with a question come first. */
            folders: components["schemas"]["FolderInPlace"][];
        };
        /** @description The form of exported files. */
        FormatBody: {
            /** @description Has no effect: with `jpeg`, every video gets a new container. */
            clean_videos?: boolean;
            /** @description `shown` by default. */
            format?: components["schemas"]["FormatName"];
            /** @description With `jpeg`: whether the copies have the names of people. */
            people?: boolean;
            /** @description With `jpeg`: whether the copies have the position. */
            place?: boolean;
            /**
             * Format: int32
             * @description With `jpeg`: the longest edge at most, in px; the full size by default.
             */
            size?: number | null;
        };
        /**
         * @description Which photos become JPEG.
         * @enum {string}
         */
        FormatName: "shown" | "originals" | "jpeg";
        /** @description A device that was removed. */
        FormerDevice: {
            /** @description Its id, hex. */
            id: string;
            /** @description Its name. */
            name: string;
        };
        /** @description A backup of Kinfolio among the files to import. */
        FoundBackup: {
            /** @description If true, no import takes its files, and they are not counted. */
            encrypted: boolean;
            /** @description Its folder. */
            path: string;
        };
        /** @description Where the good files of a folder are written. */
        GoodFilesWanted: {
            /** @description The path of the folder with the damaged files. */
            folder: string;
            /** @description The absolute path of the folder to write to. No file in it is replaced. */
            to: string;
        };
        /** @description Photos that look alike. */
        GroupBody: {
            /**
             * @description The ids of those that are proposed to stay: the best, each that may be the camera's own file of its picture, and
             *     each that a person has rated, edited, chosen or restored.
             */
            keep: string[];
            /**
             * @description At least two photos, best first: the camera's own file, most pixels, largest file, highest rating, earliest
             *     capture time.
             */
            photos: components["schemas"]["PhotoCard"][];
        };
        /** @description A page of a group's faces. */
        GroupFaces: {
            /** @description Suggestions first. */
            faces: components["schemas"]["FaceBody"][];
            /** @description The group. */
            group: components["schemas"]["FaceGroup"];
            /**
             * Format: int64
             * @description Number of all its faces.
             */
            total: number;
        };
        /**
         * @description Where a guessed value came from.
         * @enum {string}
         */
        GuessedFrom: "neighbours" | "folder" | "clock" | "track" | "trip_region" | "trip_country";
        /** @description The result of the health check. */
        Health: {
            /** @description Always `ok`. */
            status: string;
            /** @description The program's version. */
            version: string;
        };
        /** @description A person's answer to changes that wait. */
        HeldAnswer: {
            /** @description `true` shares or applies them. `false` leaves them out or discards them. */
            apply: boolean;
            /** @description Their ids. */
            ids: string[];
        };
        /** @description The result of an answer. */
        HeldAnswered: {
            /**
             * Format: int64
             * @description How many of the changes still waited.
             */
            changes: number;
            /** @description Whether the answer is in the chain. */
            state: components["schemas"]["State"];
        };
        /** @description A change that waits. */
        HeldBody: {
            /** @description The album whose visitors do not get it. */
            albums: string[];
            /** @description When that was, if it is known. */
            at?: string | null;
            change?: null | components["schemas"]["ChangeBody"];
            /** @description With `unhides`: the name of the device that has made it. */
            device_name?: string | null;
            /**
             * Format: int64
             * @description The number of files that it names.
             */
            files: number;
            /** @description Its id. */
            id: string;
            label?: null | components["schemas"]["MovedBody"];
            /** @description The first of them. */
            photos: components["schemas"]["HeldPhoto"][];
            /** @description Whether it is from another branch of the ledger, and is not applied because it could show a hidden photo. */
            unhides: boolean;
            /** @description Its kind. */
            what: components["schemas"]["HeldWhat"];
            why?: null | components["schemas"]["HeldWhy"];
        };
        /** @description The changes that wait. */
        HeldChanges: {
            /** @description The first of them. */
            changes: components["schemas"]["HeldBody"][];
            /**
             * Format: int64
             * @description How many further ones are about hidden photos. They are listed with the key for those.
             */
            hidden: number;
            /** @description The ids of all that you may see: first those that would show a hidden photo, and then the others by album. */
            ids: string[];
        };
        /** @description A photo that a held change names. */
        HeldPhoto: {
            /** @description Its id. */
            id: string;
            /** @description The name of its file. */
            name: string;
        };
        /**
         * @description The kind of a change that waits.
         * @enum {string}
         */
        HeldWhat: "changed" | "file_changed" | "moved" | "label" | "undo" | "other";
        /**
         * @description Why the visitors of an album get less than it has.
         * @enum {string}
         */
        HeldWhy: "new" | "withdrawn" | "differs" | "version_away" | "renamed";
        /** @description A key to the hidden photos. */
        HiddenKey: {
            /** @description The value for the parameter `hidden`. */
            key: string;
        };
        /** @description The edits of one photo. */
        History: {
            /** @description In chain order, with pending edits last. */
            entries: components["schemas"]["HistoryItem"][];
            /**
             * Format: int64
             * @description The chain height of this history.
             */
            height: number;
        };
        /** @description One edit of one photo. */
        HistoryItem: {
            /** @description When it was made, by that device's clock; `null` if no user made it. */
            at?: string | null;
            change?: null | components["schemas"]["ChangeBody"];
            /** @description The block's time; `null` while it is pending. */
            decided_at?: string | null;
            /** @description The device that made it. */
            device: string;
            /** @description That device's name; `null` if the chain does not contain it. */
            device_name?: string | null;
            /** @description The edit's id: device, incarnation and sequence number. */
            edit: string;
            /**
             * Format: int64
             * @description The block that contains it; `null` while it is pending.
             */
            height?: number | null;
            /**
             * @description With `changed`: `trash` is `false` although the photo was not in the trash, as when it was kept in place of its
             *     look-alikes. With `added_again`: the details are from those look-alikes, and not from an import.
             */
            kept?: boolean;
            label?: null | components["schemas"]["MovedBody"];
            /** @description The name of the phone on which it was made; empty if that phone has been removed since. */
            phone?: string;
            /** @description Whether it is in the chain. */
            state: components["schemas"]["State"];
            /** @description With `undone`: the edit that was undone, except for parts that had changed since. */
            undone?: string | null;
            /** @description Values that its author had not seen. This edit replaced those that were set earlier. */
            unseen: components["schemas"]["WrittenBody"][];
            /** @description `added`, `added_again`, `changed`, `file_changed`, `relabelled`, `reread`, `undone` or `purged`. */
            what: string;
        };
        /** @description The household's settings, the same on all devices. */
        HouseholdBody: {
            /**
             * @description The bucket's address, `file:///…`, `az://…` or `s3://…`; `null` if there is none. A device whose environment
             *     specifies another bucket uses that one.
             */
            bucket?: string | null;
            /** @description Whether files in the bucket are to be encrypted. */
            bucket_encrypted: boolean;
            /** @description Whether the bucket has a vote. With it, each of two devices can confirm changes while the other is away. */
            bucket_voter: boolean;
            /** @description Settings and saved searches that two devices changed without knowing of each other's change. */
            conflicts?: components["schemas"]["SettingConflictBody"][];
            /** @description The household's name. */
            household: string;
            /** @description Which originals each device keeps. */
            placements: components["schemas"]["PlacementBody"][];
            /** @description How long a device can be offline before it stops counting towards the quorum, for example `30d`, or `never`. */
            prune_after: string;
            /** @description Where visitors from outside reach a device, such as `https://photos.example.org`; `null` if they cannot. */
            public_address?: string | null;
            /** @description How often each device checks its files for damage, for example `30d`. */
            scrub_every: string;
            /**
             * @description Where the family lives, as an IANA time zone such as `Europe/Berlin`; `null` if it is not set. It applies to
             *     dates in UTC if neither the place nor the time zone of the importing device is known.
             */
            time_zone?: string | null;
        };
        /** @description A change of the household's settings; absent fields stay unchanged. */
        HouseholdChange: {
            /**
             * @description With `true`: starts a new backup on the disk that is now connected at the bucket's folder and has no backup of
             *     this household. It is used in rotation with the other disks.
             * @default null
             */
            add_disk?: boolean | null;
            /**
             * @description With `true`: this device stores the new versions that `bucket.new_versions` counts.
             * @default null
             */
            back_up_versions?: boolean | null;
            /**
             * @description The bucket's address without secrets, or the absolute path of a folder; `null` removes the bucket.
             * @default null
             */
            bucket?: string | null;
            /**
             * @description Whether files in the bucket are to be encrypted. Without it, a new backup is, and an existing one
             *     stays as it is.
             * @default null
             */
            bucket_encrypted?: boolean | null;
            /**
             * @description Whether the bucket has a vote. This needs a store with compare-and-swap, such as Azure Blob Storage or S3.
             * @default null
             */
            bucket_voter?: boolean | null;
            /**
             * @description By device id: `all`, `recent`, `recent:DAYS` or `on-demand`.
             * @default {}
             */
            placements?: {
                [key: string]: string;
            };
            /**
             * @description For example `30d`, at least a day, or `never`.
             * @default null
             */
            prune_after?: string | null;
            /**
             * @description Where visitors from outside reach a device, such as `https://photos.example.org`; `null` removes it.
             * @default null
             */
            public_address?: string | null;
            /**
             * @description As `add_disk`, but the connected disk replaces this one of `bucket.disks`, whose copies no longer count. `old`
             *     means the only other disk. The connected disk may have a backup of this household already.
             * @default null
             */
            replace_disk?: string | null;
            /**
             * @description For example `30d` or `12h`; at least an hour.
             * @default null
             */
            scrub_every?: string | null;
            /**
             * @description An IANA time zone such as `Europe/Berlin`; `null` removes it.
             * @default null
             */
            time_zone?: string | null;
        };
        /** @description Result of a change of the household. */
        HouseholdChanged: {
            /** @description Whether it is in the chain. */
            state: components["schemas"]["State"];
        };
        /** @description An account on an Immich server. */
        ImmichSource: {
            /** @description Such as `http://nas.local:2283`. */
            address: string;
            /** @description An API key that may read and download. It is not stored. */
            key: string;
        };
        /** @description What to import. */
        ImportBody: {
            /** @description Albums for every photo, including photos that are already in the library. */
            albums?: string[];
            /** @description Whether files that are only in OneDrive or iCloud are downloaded. Otherwise they are rejected. */
            download?: boolean;
            immich?: null | components["schemas"]["ImmichSource"];
            /** @description Whether the files stay where they are, as this device's originals. They do not count as copies. */
            in_place?: boolean;
            /**
             * @description Absolute paths of files and folders, or `file://` URLs. The URLs are percent-encoded, so they can contain any
             *     bytes.
             */
            paths: string[];
            /** @description Tags for every photo that is added. */
            tags?: string[];
            /** @description Whether archives of photos are unpacked; true by default. Those of a Google Takeout always are. */
            unpack?: boolean | null;
        };
        /** @description Progress of an import. */
        ImportJob: {
            /**
             * Format: int64
             * @description Photos added.
             */
            added: number;
            /**
             * Format: int64
             * @description Processed bytes.
             */
            bytes: number;
            /** @description Stable name of the kind of failure, if it failed. */
            code?: string | null;
            /**
             * Format: int64
             * @description How many of the duplicates supplied details, for example a caption or a place, that their photos lacked or
             *     that were only estimated.
             */
            completed?: number;
            /** @description The last processed file. */
            current?: string | null;
            /** @description The first thousand of those, each with its differing details; empty in events. */
            differing?: components["schemas"]["Rejected"][];
            /**
             * Format: int64
             * @description How many of the duplicates have details that differ from their photos'. The photos keep their own.
             */
            differing_count?: number;
            /**
             * Format: int64
             * @description Files that are already in the library.
             */
            duplicate: number;
            /** @description The reason, if it failed. */
            error?: string | null;
            /**
             * Format: int64
             * @description Files found so far.
             */
            found: number;
            /** @description Sixteen hex digits. */
            id: string;
            /** @description Ids of the added photos once it is done; empty in events. */
            ids: string[];
            /** @description Whether it leaves files in place. */
            in_place?: boolean;
            /**
             * Format: int64
             * @description Files that were found but not imported, because the import was cancelled.
             */
            left: number;
            /** @description The first thousand of those, each with the reason. Empty without the scope `admin`. */
            left_out?: components["schemas"]["Rejected"][];
            /**
             * Format: int64
             * @description Number of files that were left out on purpose, or only read with their photos.
             */
            left_out_count?: number;
            /**
             * Format: int64
             * @description How many of the duplicates were damaged on this device; their originals are repaired.
             */
            mended?: number;
            /** @description Messages about the whole import. */
            notes?: components["schemas"]["Note"][];
            /**
             * Format: int64
             * @description Number of rejected files that `download` would import.
             */
            online_only?: number;
            /**
             * Format: int64
             * @description How many of the rest are no photos or videos.
             */
            other_files?: number;
            /**
             * Format: int64
             * @description Once it is over: how many of the others belong to another file, such as the video of a Live Photo.
             */
            parts?: number;
            /** @description The imported paths. */
            paths: string[];
            /**
             * Format: int64
             * @description While all files are stored but some previews are missing: how many photos lacked them.
             */
            previews?: number;
            /**
             * Format: int64
             * @description How many of those are done.
             */
            previews_done?: number;
            /**
             * Format: int64
             * @description Processed files: `added + duplicate + left_out_count + rejected_count`.
             */
            processed: number;
            /** @description Files that could not be imported, each with the reason. */
            rejected: components["schemas"]["Rejected"][];
            /**
             * Format: int64
             * @description Number of rejected files; `rejected` has the first thousand.
             */
            rejected_count: number;
            /**
             * Format: int64
             * @description How many of the duplicates had no original on any device; their originals are restored.
             */
            returned: number;
            /**
             * Format: double
             * @description Seconds since the start, or the total duration.
             */
            seconds: number;
            /** @description Its current state. */
            state: components["schemas"]["ImportState"];
            /**
             * Format: int64
             * @description How many of the duplicates have photos in the trash, which stay there.
             */
            trashed: number;
            /**
             * Format: int64
             * @description Once it is over: how many of those are new versions of photos that were there.
             */
            versions?: number;
            /**
             * @description Cards, disks and folders that were removed. While there are any, the import waits, and continues by itself
             *     once one is connected again. Deleting the import cancels it. Its state stays `scanning` or `running`.
             */
            waiting_for?: string[];
            /** @description The first thousand of those, each with the problem; empty in events. */
            warned: components["schemas"]["Rejected"][];
            /**
             * Format: int64
             * @description Number of files that were imported although some of their metadata could not be read.
             */
            warned_count: number;
        };
        /** @description How much room an import needs if all its files are new, and how much there is. */
        ImportRoom: {
            /** @description The backups of Kinfolio that the paths contain or are parts of, as far as they were found in that time. */
            backups?: components["schemas"]["FoundBackup"][];
            /** @description False if there are more files than could be counted in five seconds. */
            complete: boolean;
            /**
             * Format: int64
             * @description The number of files.
             */
            files: number;
            /**
             * Format: int64
             * @description Free bytes on the library's disk.
             */
            free: number;
            /**
             * Format: int64
             * @description Bytes for copies and previews.
             */
            needed: number;
            /**
             * Format: int64
             * @description Bytes if the files are left in place.
             */
            needed_in_place: number;
        };
        /**
         * @description The state of an import.
         * @enum {string}
         */
        ImportState: "scanning" | "running" | "done" | "cancelled" | "failed";
        /** @description All imports since the node started. */
        Imports: {
            /** @description Oldest first. */
            imports: components["schemas"]["ImportJob"][];
        };
        /** @description Options of an invitation. */
        InvitationBody: {
            /**
             * @description Whether the new device must wait until a user here has compared the check words.
             * @default false
             */
            confirm?: boolean;
            /**
             * Format: int32
             * @description Validity in minutes, 1 to 10,080; 10 by default.
             * @default null
             */
            for_minutes?: number | null;
            /**
             * @description Whether devices in this network can find this one and ask to join without the text of the invitation, three
             *     times at most. Such a device always waits until a user here has compared the check words.
             * @default false
             */
            nearby?: boolean;
            /**
             * @description Whether the new device joins without a vote.
             * @default false
             */
            observer?: boolean;
        };
        /** @description An invitation that this device created, without its secret. */
        InvitationListed: {
            /** @description Words that the new device shows too. If they match, nobody has intercepted the connection. */
            check_words?: string | null;
            /** @description Whether the new device must wait until a user here has compared the check words. */
            confirm: boolean;
            /** @description The id of the device that used it. */
            device?: string | null;
            /** @description When it expires. */
            expires_at: string;
            /** @description The invitation's id. */
            id: string;
            /** @description The name of that device. */
            name?: string | null;
            /** @description Whether devices in this network can still ask for it. */
            nearby?: boolean;
            /** @description The role of the new device. */
            role: string;
            /** @description Its state. */
            state: components["schemas"]["InvitationState"];
        };
        /** @description An invitation for one device. */
        InvitationMade: {
            /** @description When it expires. */
            expires_at: string;
            /** @description The invitation's id, which is not secret. */
            id: string;
            /** @description The invitation itself, `kinfolio1…`: anyone who has it can join, once. */
            invitation: string;
            /** @description Whether this device had no network, so that the invitation works only on this machine. */
            no_network?: boolean;
            /** @description The invitation as a QR code in an SVG image. */
            qr: string;
            /** @description The role of the new device: `voter` or `observer`. */
            role: string;
        };
        /**
         * @description The state of an invitation.
         * @enum {string}
         */
        InvitationState: "open" | "expired" | "asking" | "joining" | "joined";
        /**
         * @description A kind of recognition.
         * @enum {string}
         */
        JobName: "faces" | "things" | "text" | "scenes";
        /** @description How far one kind of recognition is. */
        JobStatus: {
            /**
             * Format: int64
             * @description Pictures that any device has analysed.
             */
            done: number;
            /** @description Whether it is switched on. */
            enabled: boolean;
            /** @description The kind. */
            job: components["schemas"]["JobName"];
            /** @description Identifies this device's model. */
            model: string | null;
            /** @description Names of the devices that have another model. */
            other_models: string[];
            problem: null | components["schemas"]["ModelProblem"];
            /**
             * Format: int64
             * @description Pictures that this device has analysed since it started.
             */
            processed_here: number;
            /**
             * Format: int64
             * @description About how long it takes until all are analysed. It is left out while that is not known.
             */
            seconds_left?: number | null;
            /**
             * Format: int64
             * @description All pictures. For faces and scenes, videos count too.
             */
            total: number;
        };
        /** @description The photo to keep, and those to merge into it. */
        KeepBody: {
            /** @description `false`: only these files are meant, without those that belong to them, such as the video of a Live Photo. */
            group?: boolean | null;
            /** @description The photo to keep. */
            keep: string;
            /** @description The photos to move to the trash. */
            others: string[];
        };
        /** @description The answer for each id. */
        KnownPhotos: {
            /** @description Whether the household has that photo or has deleted it, so that it need not be sent. */
            known: boolean[];
        };
        /** @description A new name for a label. */
        LabelChange: {
            /** @description The new name. If it exists already, the two labels are merged. */
            name: string;
        };
        /** @description What becomes of the late changes of a removed device. */
        LateChangesAnswer: {
            /** @description `false` only stops this device from asking about them. */
            accept: boolean;
        };
        /** @description A device whose changes in the bucket are taken only if a person agrees. */
        LateChangesBody: {
            /** @description The device's id, hex. */
            device: string;
            /** @description Its last name. */
            name: string;
            /** @description Why they wait. */
            reason?: components["schemas"]["WaitReasonBody"];
        };
        /** @description This device's view of the household's chain. */
        LedgerStatus: {
            /**
             * @description Whether a restore has switched links and tokens off. `GET /api/v1/backup/paused-access` lists them, and
             *     `POST /api/v1/backup/resume-access` switches them on again.
             */
            access_paused?: boolean;
            /** @description Where other machines reach this device. */
            addresses?: string[];
            bucket?: null | components["schemas"]["BucketBody"];
            changing?: null | components["schemas"]["ProgressBody"];
            /**
             * Format: int64
             * @description Originals that this device still has to download, counted up to the size of one batch. `null` before the first
             *     count, and if this device does not keep all originals.
             */
            coming?: number | null;
            /** @description The files that have gone bad in this device's folders, if there are any. See `GET /api/v1/damaged-files`. */
            damage?: components["schemas"]["DamageSummary"];
            /**
             * Format: int64
             * @description How many photos `GET /api/v1/deleted-files` lists.
             */
            deleted_files?: number;
            /** @description This device. */
            device: components["schemas"]["DeviceBody"];
            /**
             * Format: int32
             * @description The version of the formats that this device writes.
             */
            feature_level?: number;
            /**
             * Format: int64
             * @description How many files are still to be written from the backup into a folder in place.
             */
            files_to_get_back?: number;
            /**
             * Format: int64
             * @description For how many of the folders in `GET /api/v1/in-place` a person has to say where they are now.
             */
            folder_questions?: number;
            /**
             * Format: int64
             * @description How many of those were not seen for 90 days.
             */
            folders_overdue?: number;
            /**
             * Format: int64
             * @description How many followed folders have new photos that cannot be imported. `GET /api/v1/watched` says why.
             */
            folders_with_trouble?: number;
            /**
             * Format: int64
             * @description The chain's height.
             */
            height: number;
            /**
             * Format: int64
             * @description How many changes wait, because they are not shared yet or a hidden photo would be shown. See
             *     `GET /api/v1/held-changes`.
             */
            held_changes?: number;
            /** @description The household's name. */
            household: string;
            /**
             * Format: int64
             * @description How many of the photos in `safety.one_copy` were left in place on some device. Those files are no copies.
             */
            in_place?: number | null;
            /**
             * Format: int64
             * @description How many of `in_place` are also in a backup on another disk.
             */
            in_place_backed_up?: number | null;
            indexing?: null | components["schemas"]["ProgressBody"];
            /**
             * Format: int64
             * @description How many links in a cloud were revoked or have hidden, trashed or purged photos, and show them until a device
             *     has deleted the files. See `GET /api/v1/links`.
             */
            links_to_clean?: number;
            /**
             * Format: int64
             * @description Originals that are not known to be on any device or in the bucket; `null` until they are counted.
             */
            lost?: number | null;
            /** @description Files of this device that were lost or damaged not long ago, the most urgent first. Absent if there are none. */
            lost_files?: components["schemas"]["LostFileBody"][];
            /** @description All members, including this device. */
            members: components["schemas"]["MemberBody"][];
            /** @description Whether another device runs a newer version of Kinfolio, so that this one needs an update. */
            needs_update?: boolean;
            /**
             * Format: int64
             * @description Changes that only a newer version of Kinfolio can read. They are kept, and applied once this device is
             *     updated.
             */
            newer_edits?: number;
            /** @description The same for the photos that the backup lacks. */
            not_backed_up_for_days?: boolean;
            /**
             * Format: int64
             * @description How many of the other photos in `safety.one_copy` are on this device.
             */
            only_here?: number | null;
            /**
             * Format: int64
             * @description How many of `safety.one_copy` are no photos or videos, such as documents.
             */
            other_files?: number | null;
            /**
             * Format: int64
             * @description How many of `other_files` were left in place.
             */
            other_files_in_place?: number | null;
            /** @description The devices and backup disks that were not seen for 90 days. Their copies make no photo safe until they are. */
            overdue?: components["schemas"]["OverdueBody"][];
            /**
             * Format: int64
             * @description Edits made on this device that are not in its chain yet.
             */
            pending: number;
            /**
             * Format: int64
             * @description Known photos, including the trash.
             */
            photos: number;
            /** @description What waits because of the battery or a metered network, and whether the computer is kept awake. */
            power?: components["schemas"]["PowerBody"];
            proving?: null | components["schemas"]["ProvingBody"];
            /**
             * @description Whether an update has cancelled a purge that was waiting on this device, and its photos are still in the trash.
             *     It is reported for 30 days.
             */
            purge_cancelled?: boolean;
            /** @description Whether enough voters are reachable to commit. */
            quorum: boolean;
            /** @description Whether this device was restored with `--read-only`. It then never writes to the backup, and refuses changes. */
            read_only?: boolean;
            /**
             * @description Whether this device was restored from the bucket and has not written since. The first change here makes it the
             *     household's only member.
             */
            restored: boolean;
            safety?: null | components["schemas"]["SafetyBody"];
            /** @description Progress or result of the latest scrub. */
            scrub: components["schemas"]["ScrubBody"];
            /**
             * @description Whether this device votes: `good`; `healing` while it recovers a damaged ledger from the other devices;
             *     `superseded` if a copy of this device, or a later state of its disk, is in use; `removed` once the household
             *     has removed it; `forked` if another device has different blocks and no majority confirms either version.
             */
            standing: string;
            /** @description What the app's status line says, decided from the other fields. */
            summary: components["schemas"]["Summary"];
            /** @description What a stolen device can still use. Absent if there was no theft, or the key and the password are replaced. */
            theft?: components["schemas"]["UnfinishedTheft"];
            /** @description The hash of its last block. */
            tip: string;
            /** @description The copying of photos to and from this device. */
            transfers?: components["schemas"]["TransfersBody"];
            /** @description Settings in `library.toml` that this version does not know and ignores. */
            unknown_settings?: string[];
            /** @description Whether some of the photos that are not safe were added more than four days ago. */
            unsafe_for_days?: boolean;
            /**
             * Format: int64
             * @description How many of them are only not shared yet. That is no reason for a warning.
             */
            unshared_changes?: number;
        };
        /** @description The device to admit. */
        LetIn: {
            /** @description The check words that the user compared. */
            check_words: string;
        };
        /** @description A link to an album, without its secret. */
        LinkBody: {
            /** @description The album's name. */
            album: string;
            /** @description When it was created. */
            created_at: string;
            /** @description Whether that time has come. */
            expired: boolean;
            /** @description When it stops working. */
            expires_at: string;
            /** @description Whether visitors have to enter a password. */
            has_password: boolean;
            /** @description Sixteen hex digits. */
            id: string;
            /** @description Whether visitors may download originals, which can contain places and names. */
            originals: boolean;
            /** @description Whether visitors may add photos. */
            uploads: boolean;
        };
        /** @description Names the bucket for links. */
        LinkBucket: {
            /** @description `s3://…` or `az://…`. With `null`, links go to the backup's cloud. */
            bucket?: string | null;
        };
        /** @description A new link. */
        LinkCreated: {
            /** @description The link. */
            link: components["schemas"]["LinkBody"];
            /** @description While it is pending, only this device accepts it. */
            state: components["schemas"]["State"];
            /** @description The address to send. It is not shown again. */
            url: string;
        };
        /** @description What a link would upload. */
        LinkEstimate: {
            /**
             * Format: int64
             * @description About how many bytes.
             */
            bytes: number;
            /**
             * Format: int64
             * @description How many videos are left out, because they are too large.
             */
            large_videos: number;
            /**
             * Format: int64
             * @description The number of photos and videos.
             */
            photos: number;
            /**
             * Format: int64
             * @description The size of the largest video that a link takes, in bytes.
             */
            video_bytes_max: number;
        };
        /** @description The upload of a link. It runs until it has `url` or `error`. */
        LinkUpload: {
            /** @description Why there is no link. */
            error?: string | null;
            /** @description The stable code of that error. */
            error_code?: string | null;
            /** @description What it uploads. */
            estimate: components["schemas"]["LinkEstimate"];
            /** @description The id of its link. */
            id: string;
            /**
             * Format: int64
             * @description The photos that could not be read, or were hidden or trashed meanwhile.
             */
            left_out: number;
            /**
             * Format: int64
             * @description The photos that are in the cloud.
             */
            uploaded: number;
            /** @description The address to send. No device stores it. */
            url?: string | null;
        };
        /** @description The household's links. */
        Links: {
            /** @description The links whose files are in a cloud. */
            cloud: components["schemas"]["CloudLinks"];
            /** @description By album, including expired ones. */
            links: components["schemas"]["LinkBody"][];
            /** @description Where visitors from outside reach a device. Without one, no link can be created. */
            public_address?: string | null;
        };
        /**
         * @description The photos to list, selected by ids or by a query. A query finds hidden photos only if it has `is:hidden`, or if
         *     it is empty and there is no limit.
         */
        ListBody: {
            /** @description Whether to write `1,5;2` instead of `1.5,2`, as spreadsheets expect in countries with a decimal comma. */
            decimal_comma?: boolean;
            /** @description Photos to leave out even if `query` finds them; cannot be combined with `ids`. */
            except?: string[] | null;
            /** @description Whether files that belong together, such as a Live Photo and its video, are one photo. */
            group?: boolean;
            /** @description Photo ids; either these or `query`. */
            ids?: string[] | null;
            /**
             * Format: int64
             * @description Maximum number of photos; all by default.
             */
            limit?: number | null;
            /** @description A search; either this or `ids`. An empty one finds every photo that is not in the trash. */
            query?: string | null;
            /**
             * @description The file to write, an absolute path. Only for the app's window and the socket `api.sock`. Without it, the
             *     list is the response.
             */
            to?: string | null;
        };
        /**
         * @description A list of a check. An import has `rejected` and `left_out`.
         * @enum {string}
         */
        ListName: "not_in_library" | "rejected" | "one_copy" | "trashed" | "left_out" | "safe";
        /** @description A small file of the library that was lost or damaged. */
        LostFileBody: {
            /** @description What that means, and what to do. */
            detail: string;
            /** @description Its path in the library's folder. */
            name: string;
            /** @description Whether Kinfolio has put it back, so that nobody has to act. */
            repaired: boolean;
            /** @description The same for translation. */
            said: components["schemas"]["SaidBody"];
        };
        /** @description The clusters in a part of the map. */
        MapBody: {
            /** @description Largest first; at most 2,000. */
            clusters: components["schemas"]["ClusterBody"][];
            /**
             * Format: int64
             * @description The chain height of these clusters.
             */
            height: number;
            /**
             * Format: int64
             * @description Number of photos, not counting the trash.
             */
            total: number;
        };
        /** @description A member of the household. */
        MemberBody: {
            /** @description The address that a person has entered for it on the responding device. */
            address?: string | null;
            behind?: null | components["schemas"]["BehindBody"];
            /**
             * Format: int64
             * @description How far its clock is ahead of the other reachable devices, in seconds; negative if it is behind. `null` unless
             *     the difference is more than ten minutes.
             */
            clock_ahead_seconds?: number | null;
            /** @description Whether this is the responding device and its clock shows an impossible time, so that it must be corrected. */
            clock_wrong?: boolean;
            /**
             * @description Whether that disk was full at its last report. Until there is space, the device does not store or show new
             *     changes.
             */
            disk_full: boolean;
            /**
             * Format: int64
             * @description Free space on its library's disk in bytes, according to its last report.
             */
            free_bytes?: number | null;
            /**
             * Format: int64
             * @description Its last known chain height.
             */
            height?: number | null;
            /** @description Its id, hex. */
            id: string;
            /** @description When this device last had contact with it. */
            last_seen?: string | null;
            /** @description Its name. */
            name: string;
            /**
             * Format: int64
             * @description Number of originals that it is known to hold, because it hashed or added them; `null` until they are counted.
             */
            originals?: number | null;
            /**
             * @description Whether it runs an older version of Kinfolio than this device, or was not started since its update. The two
             *     exchange nothing until then.
             */
            outdated?: boolean;
            /**
             * Format: int64
             * @description How many of those have exactly one other copy, on a device or in the bucket, and would be left with one copy
             *     if this device stopped keeping them; `null` for the bucket, and until they are counted.
             */
            paired_originals?: number | null;
            /**
             * Format: int64
             * @description Edits made there that are in no block, according to its last report.
             */
            pending?: number | null;
            /**
             * @description Which originals it keeps: `all`, `recent:DAYS` (favourites, and photos taken or added within that many days)
             *     or `on-demand`.
             */
            placement: string;
            /**
             * @description The earliest time at which it stops counting towards the quorum if it stays offline; `null` if it never does
             *     or is not offline.
             */
            prune_at?: string | null;
            /**
             * @description Whether it was offline for so long that it no longer counts towards the quorum. It votes again once it
             *     reconnects.
             */
            pruned: boolean;
            /** @description Whether it can be reached. */
            reachable: boolean;
            reported?: null | components["schemas"]["ReportBody"];
            /** @description `voter` or `observer`. */
            role: string;
            /** @description The same as `outdated`: it still shows the photos that were hidden on this device since. */
            shows_hidden?: boolean;
            /**
             * Format: int64
             * @description How long it has been offline, in seconds, counted only while this device was part of a quorum. Always 0 for
             *     members that are not voters.
             */
            silent_seconds: number;
            /**
             * Format: int64
             * @description How many of those are not known to be on another device or in the bucket; `null` for the bucket, and until
             *     they are counted.
             */
            sole_originals?: number | null;
            /** @description The last known tip of its chain. */
            tip?: string | null;
            /** @description Why the two devices cannot sync, and what to do. */
            trouble?: string | null;
            trouble_said?: null | components["schemas"]["SaidBody"];
        };
        /** @description Models that this device lacks and can get. */
        ModelDownload: {
            /**
             * Format: int64
             * @description Their size.
             */
            bytes: number;
            /**
             * Format: int64
             * @description How much of that has arrived.
             */
            bytes_done: number;
            /** @description The device of the household that sends them at the moment. */
            device: string | null;
            /** @description The servers that they would come from. */
            hosts: string[];
            /** @description The kinds of recognition that need them. */
            jobs: components["schemas"]["JobName"][];
            problem: null | components["schemas"]["DownloadProblemBody"];
            /** @description Whether the download is running, or waits to continue. */
            running: boolean;
        };
        /** @description Why a device cannot do a job. */
        ModelProblem: {
            /** @description The kind of problem. */
            code: components["schemas"]["ModelProblemCode"];
            /** @description What is wrong, in English. */
            detail: string;
        };
        /**
         * @description A kind of problem with models.
         * @enum {string}
         */
        ModelProblemCode: "no_model" | "no_runtime" | "unusable";
        /** @description Photos of one month. */
        Month: {
            /**
             * Format: int64
             * @description The chain height of these photos.
             */
            height: number;
            /** @description `yyyy-mm`. */
            month: string;
            /** @description Newest first. */
            rows: components["schemas"]["Row"][];
        };
        /** @description One month of the timeline. */
        MonthCount: {
            /**
             * Format: int64
             * @description Number of photos, not counting the trash.
             */
            count: number;
            /** @description `yyyy-mm`. */
            month: string;
        };
        /** @description The main place of each day of one month. */
        MonthDays: {
            /**
             * @description The days with a dominant place, newest first. More than half of the day's photos with a position are from
             *     there, and these are at least a third of all photos of the day.
             */
            days: components["schemas"]["DayPlace"][];
            /**
             * Format: int64
             * @description The chain height of these days.
             */
            height: number;
            /** @description `yyyy-mm`. */
            month: string;
        };
        /** @description The change of a label. */
        MovedBody: {
            /** @description The old name; `null` if the label was created. */
            from?: string | null;
            /** @description `tag`, `album`, `person`, or `place` for one of the household's own places. */
            list: string;
            /** @description The new name; `null` if the label was removed. */
            to?: string | null;
        };
        /** @description The photos found for one name. */
        NameFound: {
            /** @description Photos whose files had exactly this name when they were imported, including the trash. */
            photos: components["schemas"]["NamedPhoto"][];
            /** @description If there is no such photo: a name that differs only in case or accents. */
            similar?: string | null;
        };
        /** @description A photo found by its file name. */
        NamedPhoto: {
            /** @description Whether it is hidden. */
            hidden?: boolean;
            /** @description Its id. */
            id: string;
            /** @description Whether it is in the trash. */
            trashed: boolean;
        };
        /** @description File names, as the user types them. */
        NamesBody: {
            /** @description `Canon.jpg`, or a path: `holiday/Canon.jpg` must be in a folder `holiday`. At most 100,000. */
            names: string[];
            /** @description A search that restricts the results. */
            query?: string | null;
        };
        /** @description The photos found by name. */
        NamesFound: {
            /** @description One result for each name, in the same order. */
            names: components["schemas"]["NameFound"][];
        };
        /** @description What to show to other people: an album, or photos that are selected by ids or by a query. */
        NewCloudLink: {
            /** @description The album's name; either this, `ids` or `query`. */
            album?: string | null;
            /** @description Photos to leave out even if `query` finds them; cannot be combined with `ids`. */
            except?: string[] | null;
            /** @description Photo ids; either these or `query`. */
            ids?: string[] | null;
            /** @description A search; either this or `ids`. An empty one finds every photo that is not in the trash. */
            query?: string | null;
            /**
             * Format: int32
             * @description The longest edge of pictures at most, in px; the full size by default.
             */
            size?: number | null;
        };
        /** @description The photos to download, selected by ids or by a query. Hidden photos are treated as in an export. */
        NewDownload: {
            /** @description Photos to leave out even if `query` finds them; cannot be combined with `ids`. */
            except?: string[] | null;
            /** @description The form of the files, as in an export. */
            files?: components["schemas"]["FormatBody"];
            /** @description Whether all files that belong to these photos are meant as well, such as the video of a Live Photo. */
            group?: boolean;
            /** @description Photo ids; either these or `query`. */
            ids?: string[] | null;
            /** @description The name of the ZIP without its ending; `Photos` by default. */
            name?: string | null;
            /** @description A search; either this or `ids`. An empty one finds every photo that is not in the trash. */
            query?: string | null;
        };
        /** @description A label to create. */
        NewLabel: {
            /** @description Its name; `/` separates the parts of a nested tag. */
            name: string;
        };
        /** @description A link to create. */
        NewLinkBody: {
            /** @description The album's name. */
            album: string;
            /** @description How long it works, such as `30d` or `12h`. */
            expires: string;
            /** @description Whether visitors may download originals. Otherwise they get copies without place and people. */
            originals?: boolean;
            /** @description What visitors have to enter, 8 to 200 characters. */
            password?: string | null;
            /** @description Whether visitors may add photos. */
            uploads?: boolean;
        };
        /** @description A new password for the household. */
        NewPassword: {
            /** @description 8 to 200 characters. */
            password: string;
        };
        /** @description A phone to connect. */
        NewPhone: {
            /** @description Whether it is a family member's, which also sees and changes photos. By default it can only send. */
            family?: boolean;
            /** @description What people call it. */
            name: string;
        };
        /** @description What a sign-in code is for. */
        NewSignInCode: {
            /**
             * @description The address at which the other browser reaches this device, such as `https://192.168.1.5:8787`. By default, the
             *     one of this request.
             */
            address?: string | null;
        };
        /** @description A token to create. */
        NewToken: {
            /** @description How long it works, such as `90d` or `12h`. The default is `90d`. With null, it never expires. */
            expires?: string | null;
            /** @description What uses it, in up to 60 characters. */
            name: string;
            /** @description What it allows. */
            scope: components["schemas"]["ScopeBody"];
        };
        /** @description What a TV is to play: an album, or photos that are selected by ids or by a query. */
        NewTvShow: {
            /** @description The album's name; either this, `ids` or `query`. */
            album?: string | null;
            /** @description The code that the TV shows. */
            code: string;
            /** @description Photos to leave out even if `query` finds them; cannot be combined with `ids`. */
            except?: string[] | null;
            /** @description Photo ids; either these or `query`. */
            ids?: string[] | null;
            /** @description A search; either this or `ids`. An empty one finds every photo that is not in the trash. */
            query?: string | null;
            /** @description What the TV shows first, up to 200 characters. By default it is the album's name. */
            title?: string | null;
        };
        /** @description A folder to keep up to date. */
        NewUpdatedFolder: {
            /** @description Its absolute path. It is created if it is missing. */
            path: string;
            /** @description As for an export; `{yyyy}/{yyyy}-{mm}/{name}` by default. With `{album}`, a photo is in each of its albums. */
            template?: string | null;
            /** @description Whether the answer waits until all photos are written. */
            wait?: boolean;
        };
        /** @description A link that a visitor opens. */
        NewVisit: {
            /** @description Its password, if it has one. */
            password?: string | null;
            /** @description The part of its address after `#`. */
            secret: string;
        };
        /** @description A folder to watch. */
        NewWatched: {
            /** @description Albums for its photos. */
            albums?: string[];
            /** @description Whether its files stay in place instead of being copied. */
            in_place?: boolean;
            /** @description Its absolute path. */
            path: string;
            /** @description Tags for its photos. */
            tags?: string[];
        };
        /** @description A webhook to create. */
        NewWebhook: {
            /** @description Its name: up to 60 letters, digits, `-` and `_`. */
            name: string;
            /** @description The address that gets a `POST` when photos change. */
            url: string;
        };
        /** @description A photo that was not exported, or not as asked for. */
        NotExported: {
            /** @description The stable code of the error. */
            code?: string;
            /** @description Its id. */
            id: string;
            /** @description Its file name, or its id if there is no such photo. */
            name: string;
            /** @description The reason. */
            reason: string;
        };
        /** @description A message about an import. */
        Note: {
            /** @description The same message for translation. */
            said: components["schemas"]["SaidBody"];
            /** @description In English. */
            text: string;
        };
        /** @description The parts of the library, without hidden photos. A part has changed if it has another tag. */
        OfflineIndex: {
            /** @description The albums by name. */
            albums: components["schemas"]["OfflinePart"][];
            /** @description The months of the timeline as `yyyy-mm`, the newest first, and then `undated`. */
            months: components["schemas"]["OfflinePart"][];
        };
        /** @description A month or an album. */
        OfflinePart: {
            /** @description Its name. */
            name: string;
            /** @description Changes with its photos. */
            tag: string;
        };
        /**
         * @description The order of an album's photos.
         * @enum {string}
         */
        OrderBody: "oldest" | "newest" | "name" | "manual";
        /** @description Another file of the same photo or video. */
        OtherFile: {
            /** @description The file's id, with which all routes for photos work. */
            id: string;
            /** @description Its name when it was imported. */
            name: string;
            /** @description What it is, if it belongs to this photo or video. Absent if this one belongs to it. */
            role?: components["schemas"]["FileRole"];
            /**
             * Format: int64
             * @description Size in bytes.
             */
            size: number;
        };
        /** @description A device or a backup that was not seen for 90 days. */
        OverdueBody: {
            /** @description Which one. */
            place: components["schemas"]["AbsentBody"];
            /**
             * Format: int64
             * @description The number of its originals outside the trash that are not safe without it.
             */
            unsafe_originals: number;
        };
        /** @description A spot that the household has named. */
        OwnPlaceBody: {
            /** @description Such as "Home". */
            name: string;
            /** @description The centre: `[lat, lon]` in degrees. */
            position: number[];
            /**
             * Format: int32
             * @description How far it reaches, in metres.
             */
            radius_m: number;
        };
        /** @description The household's own places. */
        OwnPlaces: {
            /** @description All of them, by name. */
            places: components["schemas"]["OwnPlaceBody"][];
        };
        /** @description How safe a token's uploads are. Those in the trash are left out. */
        OwnSafety: {
            /**
             * Format: int64
             * @description How many are safe.
             */
            safe: number;
            /**
             * Format: int64
             * @description How many are not safe yet.
             */
            waiting: number;
            /** @description The names of up to 50 of those that are not hidden. */
            waiting_names: string[];
        };
        /** @description A file that a token has uploaded. */
        OwnUpload: {
            /** @description Its SHA-256, hex. */
            id: string;
            /** @description Its name in the library. */
            name: string;
            /** @description Its SHA-1, hex. */
            sha1: string;
            /**
             * Format: int64
             * @description Its size in bytes.
             */
            size: number;
        };
        /** @description A page of a token's uploads. */
        OwnUploads: {
            /**
             * Format: int64
             * @description The number of all of them.
             */
            total: number;
            /** @description By id. */
            uploads: components["schemas"]["OwnUpload"][];
        };
        /** @description A file that belongs to a photo or video in a list. */
        PartBody: {
            /** @description The file's id, with which all routes for photos work. */
            id: string;
            /** @description What it is. */
            role: components["schemas"]["FileRole"];
        };
        /** @description What a restore has switched off. */
        PausedAccessList: {
            /** @description The tokens and phones by name, and then the links by album. Expired ones are left out. */
            paused: components["schemas"]["PausedBody"][];
        };
        /** @description A link, token or phone that a restore has switched off. */
        PausedBody: {
            /** @description When it was created. */
            created_at: string;
            /** @description Its id, hex. */
            id: string;
            /** @description What it is. */
            kind: components["schemas"]["PausedKindBody"];
            /** @description The name of the token or phone, or of the link's album. */
            name: string;
            scope?: null | components["schemas"]["ScopeBody"];
        };
        /**
         * @description What can be switched off.
         * @enum {string}
         */
        PausedKindBody: "link" | "token" | "phone";
        /** @description People in photos. */
        People: {
            /** @description By name. */
            people: components["schemas"]["Counted"][];
        };
        /** @description An address for phones. */
        PhoneAddress: {
            /** @description The name of its device; `null` for the name that all devices answer to. */
            device?: string | null;
            /** @description Such as `https://192.168.1.5:8789`. */
            url: string;
        };
        /** @description A connected phone. `DELETE /tokens/{name}` revokes it. */
        PhoneBody: {
            /** @description How many valid links in the cloud it has made. Revoking the phone ends those too. */
            cloud_links?: number;
            /** @description Whether it is a family member's. Otherwise it can only send. */
            family?: boolean;
            /** @description The albums with a valid link that it has made. Revoking the phone ends those. */
            linked_albums?: string[];
            /** @description The name of its token. */
            name: string;
            /** @description While it is pending, only this device accepts it. */
            state: components["schemas"]["State"];
            /** @description When it last uploaded to any device. */
            uploaded_at?: string | null;
        };
        /** @description What a new phone needs. It is not shown again. */
        PhoneConnected: {
            /** @description Its page: by the household's name, then by the address of a device. Empty while no address is known. */
            links: components["schemas"]["PhoneLink"][];
            /** @description Its token, with the scope `phone` or `family`. */
            token: string;
        };
        /** @description A link to a phone's page, with its token and the addresses of all devices. */
        PhoneLink: {
            /** @description The same as a QR code, SVG. */
            qr: string;
            /** @description The link. */
            url: string;
        };
        /** @description The household's phones. */
        Phones: {
            /** @description Where they reach the household. */
            addresses: components["schemas"]["PhoneAddress"][];
            /** @description Whether phones may upload. */
            allowed: boolean;
            /**
             * @description Whether the household's certificate was made under a wrong clock, so that phones which refuse it must install it
             *     again.
             */
            certificate_outdated?: boolean;
            /** @description The first thousand of those, each with the reason. */
            left_out?: components["schemas"]["Rejected"][];
            /**
             * Format: int64
             * @description Number of files in this device's WebDAV inboxes that are neither in the library nor in the backup.
             */
            left_out_count?: number;
            /** @description By name. */
            phones: components["schemas"]["PhoneBody"][];
            /** @description Why this device cannot listen for them. */
            trouble?: string | null;
            trouble_said?: null | components["schemas"]["SaidBody"];
        };
        /** @description A change of the household's switch. */
        PhonesChange: {
            /** @description Whether phones may upload. */
            allowed: boolean;
        };
        /** @description A photo in a list. */
        PhotoCard: {
            /** @description If it was edited: the value for `adjust` in the addresses of its pictures. */
            adjusted?: string;
            /** @description What it has besides its picture. */
            badges?: components["schemas"]["Badge"][];
            /**
             * Format: int64
             * @description The length of a video in milliseconds, if it was recorded.
             */
            duration_ms?: number;
            /** @description Whether it is a favourite. */
            favorite: boolean;
            /** @description With `group`: the files that belong to it and are not in the list themselves. */
            files?: components["schemas"]["PartBody"][];
            /**
             * Format: int32
             * @description Height as displayed, px; 0 if unknown.
             */
            height: number;
            /** @description SHA-256 of the original's bytes, hex. */
            id: string;
            /** @description The kind of file. */
            kind: components["schemas"]["PhotoKind"];
            /** @description The file with its short video: another one, or itself (see `GET /photos/{id}/motion`). */
            motion?: string;
            /** @description The file's name when it was imported. */
            name: string;
            /** @description The name of the place, if known. */
            place?: string | null;
            /** @description `[lat, lon]` in degrees. */
            position?: number[] | null;
            /**
             * Format: int32
             * @description Rating, 0 (none) to 5.
             */
            rating: number;
            /** @description Whether everything shown here is in the chain. */
            state: components["schemas"]["State"];
            /** @description Tags, sorted. */
            tags: string[];
            /** @description The camera's local time, RFC 3339; the offset is `-00:00` if it is unknown. */
            taken_at: string;
            /** @description Absent if the time of day is known. */
            taken_precision?: components["schemas"]["TakenPrecision"];
            /** @description A tiny placeholder image, base64; empty if there is none. */
            thumbhash: string;
            /** @description Whether `taken_at` is only the time of its file. */
            undated?: boolean;
            /**
             * Format: int32
             * @description Width as displayed, px; 0 if unknown.
             */
            width: number;
        };
        /** @description Result of an edit of one photo. */
        PhotoEdited: {
            /**
             * Format: int64
             * @description The chain height that includes the edit; this device's height while it is pending.
             */
            height: number;
            /** @description The photo as it is now. */
            photo: components["schemas"]["PhotoRecord"];
            /** @description Whether it is in the chain. */
            state: components["schemas"]["State"];
        };
        /** @description Photos to ask about. */
        PhotoIds: {
            /** @description The SHA-256 of each file, hex. */
            ids: string[];
        };
        /**
         * @description The kind of file.
         * @enum {string}
         */
        PhotoKind: "photo" | "raw" | "video" | "file";
        /** @description Everything known about a photo. */
        PhotoRecord: {
            /** @description When it was added, by the block's time; `null` while that edit is pending. */
            added_at?: string | null;
            /** @description The device that added it. */
            added_by: string;
            /** @description If it was edited: the value for `adjust` in the addresses of its pictures. */
            adjusted?: string;
            /** @description If it was edited: how. */
            adjustments?: components["schemas"]["AdjustmentsBody"];
            /** @description How old its people were, by name. */
            ages?: {
                [key: string]: components["schemas"]["Age"];
            };
            /** @description Albums that contain it. */
            albums: string[];
            /**
             * Format: double
             * @description Metres above sea level.
             */
            altitude_m?: number | null;
            /** @description Whether it is left out of the timeline. */
            archived?: boolean;
            /**
             * Format: int64
             * @description The chain height of this record.
             */
            as_of: number;
            /** @description What it has besides its picture. */
            badges?: components["schemas"]["Badge"][];
            /**
             * Format: int64
             * @description The height of the block that added it; `null` while that edit is pending.
             */
            block?: number | null;
            /** @description Manufacturer and model of the camera, as the file has them. */
            camera?: string | null;
            /** @description The camera's name for people, without repeating the brand. */
            camera_name?: string | null;
            /** @description The caption. */
            caption: string;
            /** @description Whether `like:` can search for similar photos. */
            comparable?: boolean;
            /** @description Fields that two devices changed without knowing of each other's change. */
            conflicts: components["schemas"]["ConflictBody"][];
            /** @description The version that lists and searches show instead of this one. Changes by this id apply to that one. */
            current_version?: string | null;
            /** @description EXIF tags by name, as displayed. */
            exif: {
                [key: string]: string;
            };
            /** @description Exposure settings. */
            exposure: components["schemas"]["ExposureBody"];
            /** @description Its faces, from left to right. */
            faces?: components["schemas"]["FaceBody"][];
            /** @description Whether it is a favourite. */
            favorite: boolean;
            /** @description Values of custom fields, by name. */
            fields: {
                [key: string]: string;
            };
            /** @description The other files of the same photo or video, first the one that stands for it in a list with `group`. */
            files?: components["schemas"]["OtherFile"][];
            /** @description The folder that it was imported from, relative to the imported path. */
            folder: string;
            /**
             * Format: int32
             * @description Height as displayed, after rotation, px; 0 if unknown.
             */
            height: number;
            /** @description Whether it is hidden. */
            hidden?: boolean;
            /** @description SHA-256 of the original's bytes, hex. */
            id: string;
            /** @description The ids of the devices that read the original from a person's own folder. They are not in `replicas`. */
            in_place_on?: string[];
            /** @description The kind of file. */
            kind: components["schemas"]["PhotoKind"];
            /** @description The lens. */
            lens?: string | null;
            /** @description Media type, detected from the file's content. */
            mime: string;
            /** @description The file with its short video: another one, or itself (see `GET /photos/{id}/motion`). */
            motion?: string | null;
            /** @description The file's name when it was imported; bytes that are not UTF-8 are escaped. */
            name: string;
            /**
             * Format: int32
             * @description EXIF orientation of the original, 1 to 8.
             */
            orientation: number;
            /** @description The other folders in which its file was found. */
            other_folders?: string[];
            /** @description People in the photo. */
            people: string[];
            /** @description The name of the place, if known. */
            place?: string | null;
            place_guess?: null | components["schemas"]["GuessedFrom"];
            /** @description `[lat, lon]` in degrees. */
            position?: number[] | null;
            position_guess?: null | components["schemas"]["GuessedFrom"];
            /** @description Whether its original was deleted on all devices. Lists and searches no longer include it. */
            purged: boolean;
            /**
             * Format: int32
             * @description Rating, 0 (none) to 5.
             */
            rating: number;
            /** @description Devices that hold the original, and the bucket if it does. */
            replicas: components["schemas"]["Replica"][];
            /** @description The phone, program, link or device that it came from, as an id of `GET /api/v1/senders`. */
            sender?: string;
            /** @description SHA-1 of the same, hex. It is added in the background while the household allows phones. */
            sha1?: string;
            /**
             * Format: int64
             * @description Size in bytes.
             */
            size: number;
            /** @description Whether everything shown here is in the chain. */
            state: components["schemas"]["State"];
            /** @description People whose faces it seems to show. Nobody has confirmed them. */
            suggested_people?: string[];
            /** @description Tags, sorted. */
            tags: string[];
            /** @description The camera's local time, RFC 3339; the offset is `-00:00` if it is unknown. */
            taken_at: string;
            /** @description Whether a user corrected `taken_at`. */
            taken_by_hand: boolean;
            taken_guess?: null | components["schemas"]["GuessedFrom"];
            /** @description Whether the time of day, the day and the month are known. */
            taken_precision?: components["schemas"]["TakenPrecision"];
            /**
             * @description The source of the original capture time: `exif_original`, `exif_digitized`, `xmp`, `gps`, `video`, `takeout`,
             *     `file_name`, `exif_modified`, `folder_name` or `file_time`.
             */
            taken_source: string;
            /** @description The text that was read in it. */
            text?: string;
            /** @description The things that were recognised in it. */
            things?: components["schemas"]["ThingBody"][];
            /** @description A tiny placeholder image, base64; empty if there is none. */
            thumbhash: string;
            /** @description The title. */
            title?: string;
            /** @description Whether it is in the trash. */
            trashed: boolean;
            /** @description Whether `taken_at` is only the time of its file. */
            undated?: boolean;
            /** @description The ids of all versions of its file, the latest one last. Empty unless another program has written into it. */
            versions?: string[];
            /** @description Problems with the file, if any. */
            warning?: string | null;
            /** @description The same as separate messages, for translation. */
            warning_said: components["schemas"]["SaidBody"][];
            /**
             * Format: int32
             * @description Width as displayed, after rotation, px; 0 if unknown.
             */
            width: number;
        };
        /** @description Who else sees a photo. */
        PhotoSharing: {
            /** @description The albums whose links through a PC show it now. */
            albums: string[];
        };
        /** @description `photos`: photos were added or changed. */
        PhotosEvent: {
            /**
             * Format: int64
             * @description The chain height that includes the change.
             */
            height: number;
            /** @description Ids of these photos; `null` if there are too many to list, or if one is hidden. */
            ids?: string[] | null;
        };
        /** @description Everyday words in a query. Photos match by their meaning, and also by having them in a text. */
        PhraseBody: {
            /** @description The position in the query in characters, from 0. */
            at: number;
            /** @description Whether the words are in quotes, so that they match only texts. */
            quoted: boolean;
            /** @description The same in the query language, such as `taken:2011-06`. Null for a day that does not exist. */
            term?: string | null;
            /** @description The words, without quotation marks. */
            text: string;
        };
        /**
         * @description What keeps a copy.
         * @enum {string}
         */
        PlaceKind: "device" | "disk" | "cloud";
        /** @description A country, region, town, landmark or own place with photos. */
        PlaceLevel: {
            /**
             * Format: int64
             * @description Number of photos, including those of the places in it.
             */
            count: number;
            /** @description Its German name, if that is known and differs. */
            german?: string | null;
            /** @description Its English name. */
            name: string;
            /** @description Such as `/Greece/Crete`. Without its last part, it is the path of the place around it. */
            path: string;
            /** @description The query for these photos. */
            query: string;
        };
        /** @description A spot with many photos on several days, which is in no own place. */
        PlaceOffer: {
            /** @description The number of photos within about 150 m. */
            count: number;
            /** @description The number of days on which they were taken. */
            days: number;
            /** @description Its town, region and country. */
            place?: string | null;
            /** @description The middle of its photos: `[lat, lon]` in degrees. */
            position: number[];
        };
        /** @description The spots that could become own places. */
        PlaceOffers: {
            /** @description At most twelve, those with the most days first. */
            spots: components["schemas"]["PlaceOffer"][];
        };
        /** @description A smart album that may have other photos than when it was made. */
        PlaceReview: {
            /** @description Its name. */
            name: string;
            /** @description Its search. */
            search: string;
            /** @description Number of its photos that its links do not show yet. */
            waiting: number;
        };
        /** @description The smart albums that a change of place names concerns. */
        PlaceReviews: {
            /** @description All of them, by name. */
            albums: components["schemas"]["PlaceReview"][];
        };
        /** @description The countries, regions and towns with photos. */
        PlaceTree: {
            /** @description All of them, by path. */
            places: components["schemas"]["PlaceLevel"][];
        };
        /** @description Which originals a device keeps. */
        PlacementBody: {
            /** @description The device's id. */
            device: string;
            /** @description The device's name. */
            name: string;
            /** @description `all`, `recent:DAYS` (favourites, and photos taken or added within that many days) or `on-demand`. */
            placement: string;
        };
        /** @description Places where photos were taken. */
        Places: {
            /** @description Town, region and country, most frequent first. */
            places: components["schemas"]["Counted"][];
        };
        /** @description A file and its sidecars, as positions in `paths` from 0. */
        PlannedUpload: {
            /** @description The file that has the name of Takeout's JSON about its album. */
            album?: number | null;
            /** @description The file. */
            file: number;
            /** @description The file that has the name of Takeout's JSON about it. */
            json?: number | null;
            /** @description Its XMP sidecar. */
            xmp?: number | null;
        };
        /** @description What this device runs on, and which work waits because of that. */
        PowerBody: {
            /** @description Why the system refuses to stay awake for such work; `null` unless it does so now. */
            awake_refused?: string | null;
            /** @description Whether an import, a backup or a transfer keeps the computer awake now. */
            keeps_awake: boolean;
            /** @description Whether its internet connection is metered. */
            metered: boolean;
            /** @description Whether it runs on its battery. */
            on_battery: boolean;
            /** @description Whether uploads to a cloud and downloads of models wait for a network that is not metered. */
            waits_for_network: boolean;
            /** @description Whether recognition, converting videos, the scrub and re-reading wait for mains power. */
            waits_for_power: boolean;
        };
        /** @description The state of a converted video. */
        Prepared: {
            /**
             * Format: double
             * @description While it is being converted: the share that is done, from 0 to 1. Absent if the video's length is unknown.
             */
            progress?: number;
            /** @description Whether it is finished. */
            state: components["schemas"]["VideoState"];
        };
        /** @description An API error. */
        Problem: {
            /**
             * Format: int32
             * @description For `bad_query`: the position in the query, in characters from 0.
             */
            at?: number | null;
            /** @description Stable name of the kind of problem, for programs. */
            code: string;
            /** @description What happened, to what, and what to do next. */
            detail: string;
            /**
             * Format: int32
             * @description For `too_many_attempts`: how long to wait, in seconds.
             */
            retry_after?: number | null;
            said?: null | components["schemas"]["SaidBody"];
            /**
             * Format: int32
             * @description The HTTP status.
             */
            status: number;
            /** @description The name of the HTTP status. */
            title: string;
            /** @description A URI that names the kind of problem: `urn:kinfolio:problem:CODE`. */
            type: string;
        };
        /** @description How far work on many photos is. */
        ProgressBody: {
            /**
             * Format: int64
             * @description Photos that are done.
             */
            done: number;
            /**
             * Format: int64
             * @description All photos of the work.
             */
            of: number;
        };
        /** @description Something that can be accepted or dismissed. It has the same id on every device. */
        ProposalBody: {
            /** @description `false` if only a person can tell the date. Set it with an edit, or dismiss the proposal. */
            acceptable: boolean;
            /**
             * Format: int64
             * @description The number of its photos.
             */
            count: number;
            /** @description The earliest capture time afterwards, as exactly as it is known. */
            first?: string | null;
            /** @description A hash of all that it would do. */
            id: string;
            /** @description The latest one. */
            last?: string | null;
            /** @description Whether accepting the whole card passes it over: it adds to an album that exists, or its album needs a name. */
            needs_own_answer?: boolean;
            /** @description Its first photos. */
            photos: components["schemas"]["ProposedPhoto"][];
            /** @description Only from `/api/v1/tidy/trip`: its photos and all others of its days that its album lacks, the earliest first. */
            photos_of_days?: components["schemas"]["TripPhoto"][];
            /** @description Why it is made. */
            reason: components["schemas"]["ProposalReason"];
            /**
             * Format: int64
             * @description By how much a clock is corrected.
             */
            shift_seconds?: number | null;
            /** @description The album, folder, camera, place or caption that it is about, or empty. */
            title: string;
        };
        /**
         * @description Why something is proposed.
         * @enum {string}
         */
        ProposalReason: "copy" | "screenshot" | "document" | "tiny" | "forwarded" | "clock_reset" | "clock_off" | "folder_name" | "neighbours" | "track" | "undated" | "new_album" | "existing_album" | "before_camera" | "out_of_order" | "other_year" | "scanned" | "zone" | "busy_day" | "trip_area" | "camera_text" | "saved_over" | "hemisphere" | "same_moment";
        /** @description What would happen to one photo. */
        ProposedPhoto: {
            /** @description The photo. */
            id: string;
            /** @description The photo that stays in place of this copy. */
            keep?: string | null;
            /** @description Its new `[lat, lon]`. */
            position?: number[] | null;
            /** @description Its new capture time, as exactly as it is known. */
            taken_at?: string | null;
        };
        /** @description How much of the ledger a new device has replayed. */
        ProvingBody: {
            /**
             * Format: int64
             * @description The last block that the device shows.
             */
            height: number;
            /**
             * Format: int64
             * @description The block that it has to reach.
             */
            of: number;
        };
        /** @description The photos to purge, selected by ids or by a query. */
        PurgeBody: {
            /** @description Photos to leave out even if `query` finds them; cannot be combined with `ids`. */
            except?: string[] | null;
            /** @description Whether all files that belong to these photos are meant as well, such as the video of a Live Photo. */
            group?: boolean;
            /** @description Photo ids; either these or `query`. */
            ids?: string[] | null;
            /** @description Photos to purge even if only their last copy is known to be good. */
            last_copies?: string[];
            /** @description A search; either this or `ids`. An empty one finds every photo that is not in the trash. */
            query?: string | null;
        };
        /** @description The effect of a purge. */
        PurgeForeseen: {
            /**
             * @description Unreachable devices. Photos that were restored from the trash there in the meantime come back from that
             *     device's copy.
             */
            away: components["schemas"]["AwayDevice"][];
            /** @description The ids of their files. A purge of these ids spares the photos that somebody trashes after this preview. */
            ids: string[];
            /** @description Photos whose last copy is the only one known to be good. A purge must list them in `last_copies`. */
            last_copies: string[];
            /**
             * Format: int64
             * @description How many photos would be purged.
             */
            photos: number;
        };
        /** @description A page of the photos that were added in 30 days, up to the last day on which any were. */
        RecentlyAdded: {
            /** @description All batches, the latest first. The photos of all pages are in this order. */
            batches: components["schemas"]["BatchBody"][];
            /** @description The page. */
            page: components["schemas"]["SearchResults"];
            /** @description The query that finds all these photos. */
            query: string;
        };
        /** @description Switches kinds of recognition on or off. What is left out stays. */
        RecognitionChange: {
            /** @description Faces. */
            faces?: boolean | null;
            /** @description Text in pictures. */
            text?: boolean | null;
            /** @description Things, similar photos and search by description. */
            things?: boolean | null;
        };
        /** @description How far recognition is. */
        RecognitionStatus: {
            /** @description The number of cores on which this device analyses at the moment. It is left out if there are none. */
            cores?: number | null;
            download?: null | components["schemas"]["ModelDownload"];
            /** @description The folder for models that people add. */
            folder: string;
            /** @description Each kind of recognition. */
            jobs: components["schemas"]["JobStatus"][];
            waiting_for: null | components["schemas"]["WaitingFor"];
        };
        /** @description Continues without the devices that are permanently lost. */
        RecoverBody: {
            /** @description The household's name, if the user typed it as confirmation. */
            household?: string | null;
        };
        /** @description The new epoch. */
        RecoveredBody: {
            /** @description Its id, hex. */
            epoch: string;
            /**
             * Format: int64
             * @description The height of its first block.
             */
            height: number;
        };
        /** @description The household's recovery key: anyone who has it and the bucket can read everything. */
        RecoveryKeyBody: {
            /** @description The key as a QR code in an SVG image. */
            qr: string;
            /** @description The key itself, `kinfolio-key1…`. */
            recovery_key: string;
        };
        /** @description Where to write the recovery key. */
        RecoveryKeyFile: {
            /** @description Writes the next key instead of the current one. */
            next?: boolean | null;
            /** @description The file's path on this machine; an existing file is replaced. */
            path: string;
        };
        /**
         * @description What a bucket's address contains instead of the backup. Nothing is stored there.
         * @enum {string}
         */
        RefusedBody: "empty" | "foreign" | "other_household";
        /** @description The result of a test of the backup. */
        RehearsalBody: {
            /**
             * Format: int64
             * @description The files of the ledger that were read.
             */
            files: number;
            /**
             * Format: int64
             * @description The originals that are missing or damaged. They are stored again while a device runs that has them.
             */
            lost_originals: number;
            /** @description Whether a restore would now bring back everything that is backed up. */
            ok: boolean;
            /**
             * Format: int64
             * @description The files that were missing or damaged, and were written again.
             */
            repaired: number;
            /**
             * Format: int64
             * @description The other originals that are not in the backup yet.
             */
            waiting_originals: number;
        };
        /** @description A file that could not be imported, or has a problem. */
        Rejected: {
            /** @description Its path; bytes that are not UTF-8 are escaped. */
            path: string;
            /** @description The reason or problem. */
            reason: string;
            /** @description The same as separate messages, for translation. */
            said: components["schemas"]["SaidBody"][];
        };
        /** @description Something that the cloud does, and what to do about it. */
        RemarkBody: {
            /** @description With `token_expires`: when that happens. */
            expires_at?: string | null;
            /** @description What it is about. */
            kind: components["schemas"]["RemarkKindBody"];
            /** @description The same in English. */
            text: string;
        };
        /**
         * @description What a remark is about.
         * @enum {string}
         */
        RemarkKindBody: "keeps_versions" | "refuses_deletion" | "keeps_unfinished_uploads" | "token_expires";
        /**
         * @description What to do with the backup.
         * @enum {string}
         */
        Remedy: "set_up" | "move" | "show";
        /** @description A webhook that has a new secret. */
        RenewedWebhook: {
            /** @description Its name. */
            name: string;
            /** @description The key of its signatures. Only in the app's window and on `api.sock`. */
            secret?: string | null;
        };
        /** @description Photos to move within an album. */
        ReorderBody: {
            /** @description The photo that follows them; `null` moves them to the end. */
            before?: string | null;
            /** @description Their ids. They keep their order among each other. */
            ids: string[];
        };
        /** @description A device or the bucket, with a copy of an original. */
        Replica: {
            /** @description The device's id, or `bucket`. */
            device: string;
            /** @description When its copy was last verified. */
            verified_at?: string | null;
        };
        /**
         * @description Why a device is being removed.
         * @enum {string}
         */
        ReportBody: "unused" | "stolen";
        /** @description What was made on a removed device, and has ended with it. */
        RevokedBody: {
            /** @description The albums of links. Only if it was stolen. */
            links: string[];
            /** @description The names of tokens and phones. */
            tokens: string[];
            /** @description The names of webhooks. Only if it was stolen. */
            webhooks: string[];
        };
        /** @description Photos that are not safe. */
        Risk: {
            /** @description What gives them a second copy. */
            advice: components["schemas"]["StatusAdvice"];
            /** @description Whether that copy is being made now. */
            copying: boolean;
            /** @description Which photos. */
            kind: components["schemas"]["RiskKind"];
            /** @description What to do with the backup, if that helps. */
            remedy?: components["schemas"]["Remedy"];
            /** @description How many they are, and where. */
            sentence: components["schemas"]["Sentence"];
            /** @description `waiting` while a copy is being made, or new photos wait for a PC or disk that is away. */
            tone: components["schemas"]["Tone"];
        };
        /**
         * @description What is wrong with the photos of a risk. `is:` with this value finds them.
         * @enum {string}
         */
        RiskKind: "lost" | "only-copy";
        /**
         * @description A device's role.
         * @enum {string}
         */
        RoleBody: "voter" | "observer";
        /** @description The photos to rotate, selected by ids or by a query. */
        RotateBody: {
            /**
             * Format: int32
             * @description Degrees clockwise, a multiple of 90. Negative for anticlockwise.
             */
            degrees: number;
            /** @description Photos to leave out even if `query` finds them; cannot be combined with `ids`. */
            except?: string[] | null;
            /** @description Whether files that belong together are one photo. Only the one that lists show is rotated. */
            group?: boolean;
            /** @description Photo ids; either these or `query`. */
            ids?: string[] | null;
            /** @description A search; either this or `ids`. An empty one finds every photo that is not in the trash. */
            query?: string | null;
        };
        /** @description A photo in the grid. */
        Row: {
            /** @description If it was edited: the value for `adjust` in the addresses of its pictures. */
            adjusted?: string;
            /** @description What it has besides its picture. */
            badges?: components["schemas"]["Badge"][];
            /** @description With `stacks`: set for the best shot of each. */
            best?: boolean;
            /**
             * @description The first photo of its burst: at least three photos that one camera took within seconds. Absent if it is not
             *     part of a burst.
             */
            burst?: string;
            /**
             * Format: int64
             * @description The length of a video in milliseconds, if it was recorded.
             */
            duration_ms?: number;
            /** @description Whether it is a favourite. */
            favorite: boolean;
            /** @description With `group`: the files that belong to it and are not in the list themselves. */
            files?: components["schemas"]["PartBody"][];
            /** @description The photo's id. */
            id: string;
            /** @description The kind of file. */
            kind: components["schemas"]["PhotoKind"];
            /** @description The file with its short video: another one, or itself (see `GET /photos/{id}/motion`). */
            motion?: string;
            /**
             * Format: int32
             * @description Rating, 0 (none) to 5.
             */
            rating: number;
            /**
             * Format: float
             * @description Aspect ratio as displayed (width / height).
             */
            ratio: number;
            /** @description Whether everything shown here is in the chain. */
            state: components["schemas"]["State"];
            /** @description The camera's local time, RFC 3339. */
            taken_at: string;
            /** @description Absent if the time of day is known. */
            taken_precision?: components["schemas"]["TakenPrecision"];
            /** @description A tiny placeholder image, base64; empty if there is none. */
            thumbhash: string;
            /** @description Set in the list of undated photos, where `taken_at` is only the time of the file. */
            undated?: boolean;
        };
        /** @description The answer for each id. */
        SafePhotos: {
            /** @description Whether `GET /phone/safety` counts that photo among the uploads of this token. */
            counted: boolean[];
            /** @description Whether the household has that photo outside the trash, and it is safe. */
            safe: boolean[];
            /** @description The same with the reason why a photo is not safe. */
            states: components["schemas"]["SentStateBody"][];
        };
        /** @description How many of the photos outside the trash are safe. Files that belong together count once, as the least safe of them. */
        SafetyBody: {
            /**
             * Format: int64
             * @description The folders in place whose disks are not connected to this device. Their files still count, for up to 90 days.
             *     Absent if there are none.
             */
            folders_away?: number | null;
            /**
             * Format: int64
             * @description Without a known copy (`is:lost`).
             */
            lost: number;
            /**
             * Format: int64
             * @description With a verified copy, but not safe (`is:only-copy`).
             */
            one_copy: number;
            /**
             * Format: int64
             * @description The sum of `safe`, `one_copy` and `lost`.
             */
            photos: number;
            /**
             * Format: int64
             * @description With verified copies on two devices, or on a device and in a bucket on another file system (`is:safe`).
             */
            safe: number;
        };
        /** @description A message and its values. */
        SaidBody: {
            /**
             * @description The stable name of the message. Missing if this version does not know the sentence.
             * @enum {string}
             */
            id?: "query.too_long" | "query.too_deep" | "query.too_many_terms" | "query.closes_nothing" | "query.not_closed" | "query.nothing_between" | "query.nothing_after_or" | "query.nothing_before_or" | "query.lone_minus" | "query.quote_not_closed" | "query.quote_parentheses" | "query.quote_whole" | "query.no_letter" | "query.field_nameless" | "query.field_unknown" | "query.value_missing" | "query.bad_match" | "query.tag_empty_part" | "query.own_field_nameless" | "query.own_field_not_comparable" | "query.bad_has" | "query.bad_is" | "query.bad_like" | "query.out_of_range" | "query.no_number" | "query.no_amount" | "query.no_day" | "query.range_backwards" | "query.bad_near" | "query.bad_in" | "query.south_above_north" | "query.no_latitude" | "query.no_longitude" | "query.no_unit" | "query.no_distance" | "query.no_date" | "file.empty" | "file.changed" | "file.denied" | "file.missing" | "file.unreadable" | "file.is_pipe" | "file.is_socket" | "file.is_device" | "file.is_special" | "file.link_loop" | "file.link_nowhere" | "file.archive_cut" | "file.archive_damaged" | "file.archive_too_large" | "file.archive_too_many" | "file.archive_too_deep" | "file.archive_long_name" | "file.database_too_large" | "file.takeout_part_missing" | "file.database_unreadable" | "file.export_unreadable" | "file.export_too_large" | "file.hidden_unclear" | "file.list_awaited" | "file.library_in_browser" | "file.list_columns" | "file.list_without_files" | "file.list_with_several_files" | "file.list_alone" | "file.not_listed" | "file.may_be_deleted" | "file.track_too_large" | "file.track_covers" | "file.track_without_zone" | "file.track_without_times" | "file.collection_missing" | "file.only_in_icloud" | "file.is_preview" | "file.preview_original_missing" | "file.preview_original_denied" | "file.among_previews" | "file.passed_over" | "file.is_sidecar" | "file.deleted_there" | "file.deleted_here" | "file.damaged_since_import" | "file.own_copy" | "file.of_library" | "file.of_backup" | "file.snapshots" | "file.same_folder" | "file.apple_library" | "file.listed_outside" | "file.listed_missing" | "file.shared_album" | "file.temporary" | "file.no_photo" | "file.archive_hides_files" | "file.archive_unfinished" | "file.archive_kept" | "file.archive_has_photos" | "file.archive_inside" | "file.archive_password" | "file.archive_method" | "file.archive_has_library" | "file.archive_code_page" | "file.database_version" | "file.photo_absent" | "file.icloud_placeholder" | "file.placeholder" | "file.online_only" | "file.in_use" | "file.end_missing" | "file.not_as_named" | "file.folder_changed" | "media.unlike_its_name" | "media.unreadable" | "media.exif_damaged" | "media.exif_lost" | "media.xmp_damaged" | "media.xmp_lost" | "media.sidecar_unused" | "media.sidecar_not_kept" | "media.position_unreadable" | "media.takeout_unused" | "media.hidden_in_doubt" | "media.picasa_too_large" | "media.jpeg_cut" | "media.jpeg_damaged" | "media.picture_damaged" | "media.decoder_gave_up" | "media.no_pixels" | "media.too_many_pixels" | "media.too_large" | "media.unknown_type" | "media.heic_without_size" | "media.printing_colours" | "media.raw_without_preview" | "media.file_cut" | "media.motion_cut" | "media.raw_cut" | "media.no_ffmpeg" | "media.ffmpeg_failed" | "media.ffmpeg_slow" | "media.ffmpeg_nothing" | "media.second_decoder" | "media.ffmpeg_damaged" | "media.ffmpeg_tile" | "media.not_drawn" | "query.field_undefined" | "query.no_fields_defined" | "query.field_holds_numbers" | "query.field_holds_days" | "link.shows_one_more" | "link.shows_more" | "library.secrets_lost" | "library.sessions_lost" | "library.token_lost" | "library.settings_lost" | "library.file_put_back" | "library.file_lost" | "library.file_failed" | "import.purged" | "import.undrawn" | "import.caption_differs" | "import.title_differs" | "import.rating_differs" | "import.favorite_differs" | "import.date_differs" | "import.place_differs" | "import.field_differs" | "import.source_gone" | "import.backup_gone" | "import.undefined_fields" | "import.not_downloaded" | "import.clock_wrong" | "import.has_two_copies" | "import.second_on_device" | "import.second_in_backup" | "import.device_overdue" | "import.backup_overdue" | "import.backup_lacking" | "import.not_in_backup" | "import.same_disk" | "import.empty_unchecked" | "import.denied_unchecked" | "import.unreadable_unchecked" | "import.has_one_copy" | "import.only_in_place" | "import.has_one_copy_besides" | "import.copy_damaged" | "import.not_in_library" | "import.details_unread" | "import.no_files" | "import.in_trash" | "import.replaced" | "import.of_partner" | "import.not_permitted" | "import.not_counted" | "import.not_offered" | "import.about_file" | "backup.device_removed" | "backup.history_left_out" | "backup.originals_lost" | "backup.only_in_earlier" | "backup.loss_on_disk" | "backup.bundle_unused" | "backup.bundle_left_out" | "backup.bundle_damaged" | "backup.bundle_newer" | "backup.bundle_forged" | "backup.bundle_unknown" | "backup.update_here" | "backup.import_again" | "backup.store_again" | "backup.earlier_missing" | "backup.changes_incomplete" | "backup.branch_list_lost" | "backup.unlisted_segment" | "backup.access_paused" | "backup.unrecorded_damaged" | "backup.one_unrecorded" | "backup.unrecorded" | "backup.changes_waiting" | "backup.left_by_removed" | "backup.could_show_more" | "backup.full" | "backup.denied" | "backup.failed" | "backup.system_denies" | "backup.no_code" | "backup.no_reason" | "backup.segment_damaged" | "backup.segment_newer" | "backup.segment_lost" | "backup.other_household" | "backup.segment_unfit" | "backup.segment_gap" | "backup.segment" | "backup.branch_segment" | "backup.block_lost" | "backup.blocks_lost" | "backup.end_lost" | "backup.segment_forged" | "backup.unknown_device" | "export.folder_missing" | "export.not_updated" | "export.is_link" | "export.last_good_copy" | "export.foreign_sidecar" | "device.refuses" | "device.older_version" | "device.newer_version" | "device.other_household" | "device.is_copy" | "device.has_copy" | "device.went_back" | "device.other_block" | "device.not_recovered" | "device.recovered" | "device.both_recovered" | "library.smart_album_about_home" | "import.remarks_on_hidden" | "phone.bad_address" | "phone.cannot_listen";
            /** @description The values that are messages themselves, by placeholder. `values` has them in English. */
            parts?: {
                [key: string]: components["schemas"]["SaidBody"];
            };
            /**
             * @description The English text, with `{names}` as placeholders for values.
             * @enum {string}
             */
            sentence: "the query is {length} characters long; at most {max} are allowed" | "the query is nested more than {max} deep" | "the query has more than {max} words and fields" | "this `)` closes nothing; remove it or put a `(` before" | "this `(` is not closed; add a `)`" | "there is nothing between `(` and `)`" | "`OR` needs something on its right" | "`OR` needs something on its left" | "`-` must stand right before what it leaves out" | "this quotation mark is not closed; add a `\"`" | "put a value with parentheses in quotes, as in {field}:\"a (b)\"" | "put the whole value in quotes, as in {field}:\"a b\"" | "`{given}` holds no letter or digit to search for" | "the name of a field is missing before this `:`" | "there is no field `{given}`; the fields are {fields} (put words with a colon in quotes)" | "a value is missing after `{field}:`" | "`match:` takes `forms` or `words`" | "the tag has an empty part beside a `/`" | "the field's name is missing between `field.` and `:`" | "`{given}` compares with no number or day; write >12, 3..5, <2019-07 or 2018..2019" | "after `has:` stands gps, caption, conflict, tags, albums or people" | "after `is:` stands favorite, trashed, pending, video or duplicate" | "`like:` needs the id of a photo" | "`{given}` is not between 0 and {max}" | "`{given}` is not a whole number; write 400, >400, <=400 or 100..400" | "`{given}` is not an amount; write 12{unit}, >12{unit} or 5..12{unit}" | "`{given}` is not a day of the year; write 12-24, 06..08 or easter" | "the range {given} runs backwards" | "write it as near:48.85,2.35,10km (latitude, longitude, distance)" | "write it as in:48,2,49,3 (south, west, north, east)" | "the south is north of the north; write south,west,north,east" | "`{given}` is not a latitude from -90 to 90" | "`{given}` is not a longitude from -180 to 180" | "`{given}` is not a unit; write km, m or mi" | "`{given}` is not a distance; write 10km or 500m" | "`{given}` is not a date; write 2019, 2019-07, 2019-07-14 or 2019-07..2019-08" | "it is empty (0 bytes)" | "it changed while it was being read; import it again when it is no longer written to" | "permission denied" | "it does not exist" | "it cannot be read: {error}" | "it is a named pipe, not a file" | "it is a socket, not a file" | "it is a device, not a file" | "it is something special, not a file" | "the link leads back to {path}, a loop" | "the link leads nowhere" | "the end of this archive is missing, so not all of its photos were imported: download it again" | "this archive is damaged ({error}), so nothing in it was imported: download it again" | "this archive unpacks to more than {max} times its size, so nothing in it was imported. If you trust it, unpack it and import the folder" | "this archive has more than {max} files, so nothing in it was imported. If you trust it, unpack it and import the folder" | "this archive has more than {max} levels of folders, so nothing in it was imported. If you trust it, unpack it and import the folder" | "a name or header in this archive is too long, so nothing in it was imported. If you trust it, unpack it and import the folder" | "reading this database takes too much time or memory, so albums, tags and people from it are missing: export the photos from its program with sidecars" | "this part of the Takeout was not among the archives. If you have not imported it yet, import it next: its photos and their details are added then" | "this database cannot be read ({error}), so albums, tags and people from it are missing. Close its program and import it again, or export the photos from there with sidecars" | "not all details in this file of an export could be used ({error}): download the export again, and import it unchanged" | "this file of an export has too many details for the memory, so some albums, captions, favourites and dates are missing. If the export has several parts, import fewer at a time" | "it was hidden, because iCloud's lists leave open whether it is one of the hidden photos. Open the page Hidden, and decide whether others may see it" | "it was hidden, because the file of its export that says whether it is hidden has not arrived. Import all parts of the export, or open the page Hidden and decide whether others may see it" | "it was hidden, because a browser cannot tell which photos of Apple Photos are hidden. Open the page Hidden, and decide whether others may see it. To get albums and names, import the library in the app on a PC" | "the columns of this list are not those that Apple writes, such as imgName and hidden. Download the export again, and import it unchanged" | "rows of this list have no file among those imported ({count}): {names}. If the export has further parts, import all together" | "names in this list fit several photos ({count}): {names}. Look whether the album has the right ones" | "this list of iCloud says which photos are hidden, but it came without them, so they may be shown: import its whole folder" | "iCloud's lists do not have its name, so it has no date or favourite from there" | "it may be one that was deleted in iCloud, because several photos have its name. Look whether you want it" | "this track has more than {max} MB, so it is kept but gives no photo a place: split it into shorter ones, and import these" | "the track {name} covers {first} to {last} (UTC). Tidy up proposes places for the photos of that time" | "this track covers {first} to {last}, but does not name its time zone. It counts as UTC unless local time fits your photos better: check the places that Tidy up proposes" | "this track has no points with times, so it is kept but gives no photo a place: export the recorded activity, not the planned route" | "this folder of digiKam was not found: connect its disk and import the database again" | "its original is not in this library: in the settings of Photos, choose to download originals to the Mac, then import the library again" | "it is only a small preview that another program has made: import the photo itself. If the preview is all that is left, copy it to another folder and import the copy" | "Photos handed over only a small preview, and the original is not in its library: it may be only in iCloud, or on another disk. In Photos, choose File, Export, Export Unmodified Original, and import that folder" | "Photos handed over only a small preview, and macOS does not let Kinfolio read the original. In Photos, choose File, Export, Export Unmodified Original, and import that folder" | "another program keeps its small previews in {name}" | "a system or another program keeps {name} for itself. If you want it, import it by itself" | "it only accompanies a photo or video, and is not kept as a file" | "it is in the trash of the program that it comes from" | "its photo was deleted for good. Import the file by hand to bring it back" | "it is damaged, and Kinfolio has imported the good file from this place before: the page Household or `kinfolio damaged` gets that back" | "Kinfolio keeps its own copies here: do not delete it" | "it belongs to a library of Kinfolio, of which only the originals are imported" | "it belongs to an encrypted backup of Kinfolio, which cannot be imported. To get its photos, restore the backup with its recovery key" | "this folder holds snapshots of the disk, and was not opened" | "another path leads to the same folder, which is read only once" | "this is a library of Apple Photos: import it by hand, so that its albums come along and its trash does not" | "the database lists it, but it is outside of what you chose: import its folder too" | "the database lists it, but it is not there: connect its disk, and import its folder" | "it is only in a shared album: add it to the library in Photos, then import again" | "its name is that of a hidden or unfinished file" | "it is neither a photo nor a video. If you want it, import it by hand" | "not all of this archive was read, because names repeat in it or other data comes before it: unpack it with another program" | "the download of this archive is not finished: wait for it, or download it again" | "this archive is kept as one file. To see its photos, unpack it and import the folder" | "this archive holds {count} photos or videos, and is kept as one file. To see them, drop it on the app, or import it with --unpack" | "this archive is inside another archive, and is kept as one file. To see its photos, unpack the outer one and import the folder" | "this archive has a password, so its photos cannot be shown: unpack it with another program, and import the folder" | "this archive is compressed in a way that Kinfolio cannot read: unpack it with another program, and import the folder" | "this archive holds the library of another program, and is kept as one file. Unpack it and import the folder, so that its albums come along and its trash does not" | "its name may be wrong, because the archive does not say which character set (code page) its names have. The file itself is complete" | "this database cannot be read, so albums, tags and people from it are missing. It may be from a version of its program that Kinfolio does not know: update Kinfolio, or export the photos from there with sidecars" | "the photo that it describes has not arrived. If the Takeout has another part, import that too" | "it only stands for a file in iCloud: download that file, then try again" | "it only stands for a file on the server of a sync program, such as Nextcloud: download that file, then try again" | "it is only in OneDrive or iCloud, and was not downloaded" | "another program has it open: close that program, then try again" | "its end is missing. It is imported when it is complete, or after a day as it is" | "it is neither a photo nor a video, whatever its name says: it may be damaged. If you want it, import it by hand" | "files were added to this folder or taken out while it was being read: try again" | "neither picture nor film, whatever its name says: it may be damaged, and is kept as a file" | "the stored copy cannot be read: {error}" | "the EXIF data is damaged ({error}); what could be read was kept" | "the EXIF data could not be read: its reader gave up" | "the XMP data is damaged ({error})" | "the XMP data could not be read: its reader gave up" | "the sidecar {name} was not used: {error}" | "the sidecar {name} was read, but is too large to be kept as a whole ({size} KB packed, the limit is {limit} KB): keep the file if you need its other data" | "the position in {name} was not used, because its coordinates are not numbers: set the position on the map" | "the Takeout file {name} was not used: {error}" | "it was hidden, because the file that says whether it is hidden is too large or cannot be read. Open the page Hidden, and decide whether others may see it" | "Picasa's file in this folder has too many details for the memory, so its albums, people and captions are missing" | "the JPEG data is damaged ({error}); the preview shows what could be read" | "no preview: the JPEG data is damaged ({error})" | "no preview: the picture data is damaged or of an unknown kind ({error})" | "no preview: its decoder gave up on damaged data" | "no preview: it claims to have no pixels" | "no preview: it claims {width} × {height} pixels, too many to decode" | "no preview: the file is too large to decode ({size} MB)" | "no preview: this type of picture is not known" | "no preview: the HEIC file does not say how large it is" | "no preview: it is a JPEG XL in printing colours (CMYK)" | "no preview: the raw file holds none" | "the end of the file is missing: copy the file from the camera or phone again" | "the end of the file is missing, so its motion does not play: copy the file from the phone again" | "no preview: the raw file holds none, and its end seems to be missing. Copy it from the camera again" | "no preview: videos and AVIF pictures take ffmpeg, which is not installed" | "no preview: ffmpeg could not be started ({error})" | "no preview: ffmpeg took longer than {seconds} s" | "no preview: ffmpeg found no picture in it" | "only ffmpeg could read it, so it may be damaged: look at the photo" | "no preview: ffmpeg found no picture in it. The file may be incomplete or damaged: copy it from the camera or phone again" | "no preview: ffmpeg reads only a tile of this AVIF" | "no preview: it could not be drawn ({error})" | "the household has no field `{field}`; it has {fields}" | "the household has defined no field `{field}`, nor any other" | "`{field}` holds numbers: write 5, >5 or 3..8" | "`{field}` holds days: write 2019-07-14, 2019-07, <2019 or 2018..2019" | "everybody with a link to “{albums}” will see one more photo" | "everybody with a link to “{albums}” will see {count} more photos" | "the file {name} of this PC was lost or damaged, so no password works here and hidden photos stay locked. Turn on another PC of the household, or set or remove the password in the settings" | "the file {name} of this PC was lost or damaged, so all browsers were signed out. Sign in again" | "the file {name} of this PC was lost or damaged, so it has a new token, and all browsers were signed out. Give the new token to the programs that used the old one" | "the file {name} of this PC is empty, so its limits and addresses are the usual ones. If you had changed them, enter them again" | "the file {name} of this PC was lost or damaged, and was put back from its copy. If that happens again, have the disk checked" | "the file {name} of this PC was lost or damaged, and so was its copy. Look whether your devices, watched and updated folders and backup are as you left them" | "cannot use {path}: {error}" | "its original was being purged: import it again" | "it has no preview yet, because its file could not be read again: connect its disk, or import it again" | "its caption stays as it is here; the file says: {told}" | "its title was not changed; the file says: {told}" | "its rating stays as it is here; the file says {told}" | "it stays no favourite here; the file says that it is one" | "its date stays as it is here; the file says {told}" | "its place stays as it is here; the file says {told}" | "its field `{field}` stays as it is here; the file says {told}" | "{path} is not there any more. What was imported is safe, and the rest waits: connect it again, or put it back, and the import goes on by itself" | "this device was restored from {backup}, and cannot add photos before it has checked there that no other device continues the household. Connect that backup, and the import goes on by itself. If it is permanently gone, run `kinfolio devices recover`" | "the files hold values of fields that the household has not defined: {fields}. The values are kept, and show once you define these fields" | "it could not be downloaded ({error}): import again, which skips what is here" | "the clock of this device says {day}: set it right. Photos without a date of their own may have got a wrong one, and nothing is lost" | "it has a second copy" | "its second copy is on {device}, which was last seen on {day}" | "its second copy is in the backup, which was last seen on {day}" | "a copy is on {device}, which was not seen since {day}: start Kinfolio there, and check again" | "a copy is in the backup, which was not seen since {day}: connect it, and check again" | "the backup is not on the disk or in the cloud that is in its place: connect the right disk, or start a new backup there" | "its copy in the backup is missing or damaged: leave Kinfolio running until it is stored again, and check again" | "its copy in the backup may be on the same disk as the other one: put the backup on another disk" | "it is empty (0 bytes): if it should be a photo, get it again from its camera or cloud and import it. Otherwise delete it, and check again" | "your account may not read it: change its access rights, and check again" | "it cannot be read ({error}): connect its disk again or try another card reader, and check again" | "the household has only one copy: connect the backup or start another PC" | "it was left in its folder, and the household has no copy: set up a backup, or import it as a copy" | "it was left in its folder, and the household has only one copy besides: import it as a copy before you delete it" | "its copy in the library is missing or damaged: import it again" | "it is not in the library: import it" | "a sidecar or another program's database has details about it that are not in the library: import it again, together with these" | "this folder has no files: connect its disk, or check without it" | "its photo is in the trash" | "it was tidied up as a copy, and the better photo is safe" | "it belongs to another account: import it with the key of that account" | "some details are missing, because the key lacks the permission {permission}: add it, and import again" | "the server did not say how many photos it has: compare the numbers yourself, or give the key the permission asset.statistics" | "photos in the trash and in the locked folder of Immich are not copied" | "{path}: {reason}" | "this device was removed, so it no longer uses the household's backup" | "a restore from this backup would leave out this device's photos and changes, because another PC has replaced the recovery key or removed this device. So the backup is no copy of them. Join that PC again, or choose another backup here" | "{count} originals that the household had stored are missing in the backup {bucket}, for example {first}. Make sure that no person and no lifecycle rule deletes anything there. If you have another copy of them, import it" | "the earlier backup {earlier} has the only copy of {count} of your originals, and they cannot be read there: connect it, so that they are copied to {bucket}" | "{loss}. If you replaced the backup with an older copy, its originals are checked as well and stored again if they are missing. Leave the disk connected until nothing is waiting any more" | "a file with changes from {name} in the backup {bucket} is not used, because {why}" | "a file with changes from {name} in the backup was left out, because {why}" | "it is damaged" | "a later version of Kinfolio wrote it" | "no device of this household signed it" | "it builds on changes of the household that this device does not have" | "{why}: update Kinfolio on this device" | "{why}: that device is removed, so import its last photos again from where they came" | "{why}: switch that device on with the backup connected, so that it stores them again" | "earlier changes are missing there: switch that device on with the backup connected" | "some changes from {name} build on earlier ones that the backup lacks, so photos or edits may be missing" | "the file {file} of the backup, which lists a branch of the ledger, is missing or damaged" | "the backup has a part of the ledger to which no other file leads" | "links and tokens are off, because what is missing may have hidden a photo or revoked one of them: hide again what must be hidden, then switch them on in the app or with `kinfolio resume-access`" | "the original {id} has no record, and is damaged in the backup" | "1 original has no record in the backup: they are on the page Hidden, without their names and albums, because they may have been hidden" | "{count} originals have no record in the backup: they are on the page Hidden, without their names and albums, because they may have been hidden" | "{what}: start Kinfolio, and accept or dismiss them" | "the removed device {name} has left photos or changes in the backup" | "changes from {name} could unhide photos" | "the backup {bucket} is full: free some space there, or raise its quota" | "the backup {bucket} does not permit this ({detail}): allow these credentials to read, write and list there" | "the backup {bucket} failed ({detail}): try again later" | "the system denies access" | "no error code" | "no reason was given" | "segment {number} of the ledger in the backup {bucket} is damaged: a device that has its blocks writes it again while Kinfolio runs there" | "the ledger in the backup {bucket} needs a newer version of Kinfolio (segment {number}: {reason}): update Kinfolio on this device; nothing was changed" | "a part of the household's ledger is missing in the backup {bucket}: it was reset to an older state, or something in it was deleted. This device writes the missing part again. Make sure that no person and no lifecycle rule deletes anything there" | "the backup {bucket} holds the ledger of another household (segment {number}): use another address, or an empty folder in this one" | "segment {number} of the ledger in the backup {bucket} was rejected: {reason}; either it was modified or there are two histories: keep the backup and this device's folder as they are, and compare with the household's other devices (`kinfolio verify`, `kinfolio devices`)" | "a part of the ledger in the backup {bucket} is missing or was replaced (segment {number} begins at block {found}, not {expected}): if the backup keeps older versions of its files, restore them" | "segment {number} of the ledger in the backup" | "segment {number} of branch {branch} of the ledger in the backup" | "{segment} is missing or damaged, so the changes in block {first} are left out" | "{segment} is missing or damaged, so the changes in blocks {first} to {last} are left out" | "{segment} is missing or damaged, so its changes from block {first} on are left out" | "{segment} has changes from block {first} on that no known device of this household signed, so they are left out" | "an unknown device" | "{path} is not there, or is not the folder that was chosen: connect its disk, or choose it again" | "{path} was left as it is, because it is not kept up to date: check the path" | "{path} was left as it is, because it is a link: replace it with a folder" | "{path} was left as it is, because the library's copy is damaged: import this one" | "{path} was left as it is, because somebody else wrote or changed it, so it lacks the photo's details: delete it to get a new one" | "it refuses this device: {why}" | "the other device runs an older version of Kinfolio: update Kinfolio there" | "the other device runs a newer version of Kinfolio: update Kinfolio on this device" | "it belongs to household {id}" | "its library is a copy of this one. Stop one of the two, and invite that PC as a new device" | "a copy of its library runs elsewhere. Stop one of the two, and invite that PC as a new device" | "its library is older than before: it was restored from a backup, or is a copy. It catches up before it votes again. If the original library is still in use, stop one of the two" | "its block {height} is {hash}, which differs from the block of this device" | "it did not join the recovery after block {fork}, and continues with the devices that were considered lost. To make it join, run this command on it: kinfolio devices follow {device}" | "it was recovered after block {fork} and continues without the devices that still use the earlier ledger. To join it, run: kinfolio devices follow {device}" | "it was recovered after block {fork}, and so was this device, so there are two ledgers. Choose one, and run this command on the other device: kinfolio devices follow {device}" | "a smart album cannot ask for trips or home, because Kinfolio learns from your photos where you live, and that can change: name a place or a time instead" | "some warnings are about hidden photos, so they are not listed here: these photos are on the page Hidden" | "{variable} is not valid: write it like {example}" | "cannot listen on {address} ({error}): close the program that uses it, or set {variable}";
            /** @description The values by placeholder. */
            values: {
                [key: string]: string;
            };
        };
        /** @description The next recovery key, after a person has saved it. */
        SavedKey: {
            /** @description As `GET /api/v1/household/recovery-key/next` returned it. */
            recovery_key: string;
        };
        /** @description A search with a name. */
        SavedSearch: {
            /** @description Its name. */
            name: string;
            /** @description The query. */
            query: string;
        };
        /**
         * @description What a token allows. From `metrics` on, each scope includes the ones before it, and `add` includes `phone`.
         * @enum {string}
         */
        ScopeBody: "phone" | "metrics" | "read" | "add" | "family" | "edit" | "admin";
        /** @description The latest scrub, which hashes every original again and repairs damaged ones. */
        ScrubBody: {
            /**
             * Format: int64
             * @description Number of originals hashed.
             */
            checked: number;
            /** @description When the latest scrub finished; `null` before the first. */
            finished_at?: string | null;
            /**
             * Format: int64
             * @description Originals that are damaged or missing on this device and that no other copy could repair.
             */
            missing: number;
            /**
             * Format: int64
             * @description Number of damaged originals and previews that were repaired.
             */
            repaired: number;
            /** @description Whether a scrub is running. */
            running: boolean;
        };
        /** @description One page of results. */
        SearchResults: {
            /**
             * Format: int64
             * @description With `archived=false`, on the first page: the number of further matches in the archive, if there are any.
             */
            archived?: number | null;
            /** @description What its other words describe. Only then can `guesses=true` find photos. */
            descriptions?: string[];
            /**
             * @description Near misses of words that are exactly a person, a tag, an album or a country. With `forms=false` and no match:
             *     the same query with similar names.
             */
            did_you_mean?: components["schemas"]["AlternativeBody"][];
            facets?: null | components["schemas"]["FacetsBody"];
            /**
             * Format: int64
             * @description The chain height of the results.
             */
            height: number;
            /** @description The people and places that words of the query name. */
            names?: components["schemas"]["PhraseBody"][];
            /** @description The cursor of the next page, if there is one. */
            next?: string | null;
            /** @description Whether the query has nothing but words such as `of` and `the`. */
            only_small_words?: boolean;
            /** @description The photos on this page. */
            photos: components["schemas"]["PhotoCard"][];
            /** @description Everyday words in the query that have a meaning, such as `june 2011` or `5 stars`. */
            phrases?: components["schemas"]["PhraseBody"][];
            /**
             * Format: double
             * @description Duration of the search in milliseconds.
             */
            took_ms: number;
            /**
             * Format: int64
             * @description Number of matching photos on all pages.
             */
            total: number;
            /** @description If nothing matches: the parts of the query without which something would. */
            without?: components["schemas"]["ShorterQuery"][];
        };
        /** @description The household's saved searches. */
        Searches: {
            /** @description By name. */
            searches: components["schemas"]["SavedSearch"][];
        };
        /** @description Where photos have come from. */
        SenderBody: {
            /** @description 16 hex digits. `sender:` finds its photos by this, or by its name. */
            id: string;
            /** @description What it is. */
            kind: components["schemas"]["SenderKindBody"];
            /**
             * Format: int64
             * @description How many of those came today or on the two days before.
             */
            latest: number;
            /** @description The name of the phone, program or device, or of the album that guests have added to. Empty if it was removed. */
            name: string;
            /**
             * Format: int64
             * @description The number of its photos and videos, also in the archive and the trash. Hidden ones are not counted.
             */
            total: number;
        };
        /**
         * @description What a sender is.
         * @enum {string}
         */
        SenderKindBody: "this_device" | "device" | "phone" | "guests" | "removed";
        /** @description The phones, programs, links and devices from which photos have come. */
        Senders: {
            /** @description All that have photos. */
            senders: components["schemas"]["SenderBody"][];
        };
        /**
         * @description What has become of a file that a phone has sent.
         * @enum {string}
         */
        SentStateBody: "safe" | "waiting" | "trashed" | "purged" | "unknown";
        /** @description A sentence of the status line, with its values. */
        Sentence: {
            /**
             * Format: int64
             * @description Its number or percentage.
             */
            count?: number;
            /** @description Which one. Later versions may have others. */
            id: components["schemas"]["SentenceId"];
            /** @description The device, disk or folder that it names. */
            name?: string;
            /** @description The parts of its subject, such as "5 photos" and "2 other files". */
            what?: components["schemas"]["Sentence"][];
        };
        /**
         * @description Identifies a sentence of the status line.
         * @enum {string}
         */
        SentenceId: "empty" | "counting" | "safe" | "backed_up" | "in_folders" | "in_backup" | "not_safe" | "unsure" | "lost" | "only_here" | "only_on" | "one_copy" | "only_in_folders" | "all_only_in_folders" | "all_photos" | "photos" | "files" | "other_files" | "saving" | "changes_wait" | "changes_wait_for_all" | "catching_up" | "indexing" | "downloading" | "paused" | "restored" | "read_only" | "update" | "update_other" | "repairing" | "copied" | "superseded" | "removed" | "disagree" | "left_out" | "damage" | "file_lost" | "stolen" | "old_key" | "old_password" | "old_key_and_password" | "access_paused" | "links_to_clean" | "decide" | "deleted" | "new_versions" | "new_disk" | "backing_up" | "checking_backup" | "check_backup" | "disk_away" | "disk_away_behind" | "connect_disk" | "connect_other_disk" | "turn_on" | "folders_missing" | "folders_overdue" | "folders_trouble" | "folders_coming" | "folders_away" | "metered" | "keeping_awake";
        /** @description The credentials for signing in. If a person typed one text, it can be given as both `token` and `password`. */
        SessionBody: {
            /** @description A sign-in code. */
            code?: string | null;
            /** @description The household's password. */
            password?: string | null;
            /** @description A named token, or the one in the library's file `api-token`. */
            token?: string | null;
        };
        /** @description Who is asking. */
        SessionState: {
            /** @description Whether the household has a password. */
            has_password: boolean;
            /** @description Each request that the caller may send, such as `POST /api/v1/edits`. A few ask a browser for the token. */
            may: string[];
            /** @description What the caller may do. */
            scope: components["schemas"]["ScopeBody"];
            /** @description Whether the caller is a signed-in browser, which can sign out. */
            signed_in: boolean;
        };
        /** @description The value to choose. */
        SettingChoice: {
            /** @description The edit that wrote the value, as in [`SettingValue::edit`]. */
            edit: string;
        };
        /** @description A setting that two devices changed without knowing of each other's change. */
        SettingConflictBody: {
            /** @description The current value, which is the later one in the ledger. */
            kept: components["schemas"]["SettingValue"];
            /** @description With `placement`: the device. With `field` and `search`: its name. */
            name?: string | null;
            /** @description The replaced values, oldest first. */
            replaced: components["schemas"]["SettingValue"][];
            /** @description `bucket`, `bucket_encrypted`, `scrub_every`, `prune_after`, `time_zone`, `placement`, `field` or `search`. */
            setting: string;
        };
        /** @description A setting's value and who wrote it. */
        SettingValue: {
            /** @description The device that wrote it. */
            device: string;
            /** @description That device's name; `null` if the ledger does not contain it. */
            device_name?: string | null;
            /** @description The edit's id, used to choose this value. */
            edit: string;
            /** @description The value as text; `null` if the setting was removed. */
            value?: string | null;
        };
        /**
         * @description What a backup's folder shares its physical disk with. It is then no second copy of those photos.
         * @enum {string}
         */
        SharedDisk: "library" | "folders" | "unknown";
        /** @description A page of a shared album. */
        SharedPage: {
            /** @description The value of `from` for the next page, if there is one. */
            next?: string | null;
            /** @description In the album's order. */
            photos: components["schemas"]["SharedPhoto"][];
        };
        /** @description All that a visitor learns about a photo. */
        SharedPhoto: {
            /** @description Its caption. */
            caption: string;
            /**
             * Format: int32
             * @description Height as displayed, px; 0 if unknown.
             */
            height: number;
            /** @description Its id. */
            id: string;
            /** @description The kind of file. */
            kind: components["schemas"]["PhotoKind"];
            /** @description The camera's local time, RFC 3339. */
            taken_at: string;
            /** @description Which part of that is known. */
            taken_precision: components["schemas"]["TakenPrecision"];
            /** @description A tiny placeholder image, base64; empty if there is none. */
            thumbhash: string;
            /**
             * Format: int32
             * @description Width as displayed, px; 0 if unknown.
             */
            width: number;
        };
        /** @description The photos whose capture times move, selected by ids or by a query. */
        ShiftBody: {
            /** @description Photos to leave out even if `query` finds them; cannot be combined with `ids`. */
            except?: string[] | null;
            /** @description Whether all files that belong to these photos are meant as well, such as the video of a Live Photo. */
            group?: boolean;
            /** @description Photo ids; either these or `query`. */
            ids?: string[] | null;
            /** @description A search; either this or `ids`. An empty one finds every photo that is not in the trash. */
            query?: string | null;
            /**
             * Format: int32
             * @description What is added to the local time of each photo. Negative for earlier.
             */
            seconds: number;
        };
        /** @description A query without one of its parts. */
        ShorterQuery: {
            /** @description The part that is left out. */
            part: string;
            /** @description What remains. */
            query: string;
            /**
             * Format: int64
             * @description The number of photos that it finds.
             */
            total: number;
        };
        /** @description A code that signs in one browser. */
        SignInCode: {
            /** @description The code. */
            code: string;
            /** @description When the code stops working. */
            expires_at: string;
            /** @description Whether the address is one like 127.0.0.1, which no other device can open. Do not show `qr` then. */
            only_this_machine?: boolean;
            /** @description The address as a QR code in SVG. */
            qr: string;
            /** @description A browser that opens this address is signed in. */
            url: string;
        };
        /**
         * @description Whether browsers play the sound of a video's original.
         * @enum {string}
         */
        SoundKind: "none" | "common" | "rare";
        /** @description A folder in which photos were found. */
        SourceFolder: {
            /**
             * Format: int64
             * @description The photos in it and in its folders, without hidden ones.
             */
            count: number;
            /** @description Whether it has folders with photos. */
            has_folders: boolean;
            /** @description Its path from the imported folder on. `path:` in a query finds its photos. */
            path: string;
        };
        /** @description The folders directly in one. */
        SourceFolders: {
            /** @description By name. */
            folders: components["schemas"]["SourceFolder"][];
        };
        /** @description `stale`: a status that the caller has read is out of date. */
        StaleEvent: {
            /** @description The route to read again. Absent if the client has to read all of them. */
            route?: components["schemas"]["StatusRoute"];
        };
        /**
         * @description Whether the data is already in the chain.
         * @enum {string}
         */
        State: "committed" | "pending";
        /** @description What a person can do. */
        StatusAdvice: {
            /** @description Which one. Later versions may have others. */
            id: components["schemas"]["AdviceId"];
            /** @description The device that it names. */
            name?: string;
            /** @description When the device or backup that it asks for was last seen. */
            seen_at?: string;
        };
        /**
         * @description A route whose changes `stale` events report.
         * @enum {string}
         */
        StatusRoute: "/api/v1/ledger" | "/api/v1/household" | "/api/v1/invitations" | "/api/v1/watched" | "/api/v1/in-place" | "/api/v1/exports/folders" | "/api/v1/links" | "/api/v1/tv-shows" | "/api/v1/phone";
        /** @description A street map of a region. */
        StreetMapBody: {
            /** @description `[south, west, north, east]` in degrees; `null` if the file is damaged. */
            bbox?: number[] | null;
            /** @description The name of its file. */
            name: string;
            /**
             * Format: int64
             * @description Its size in bytes.
             */
            size: number;
            /** @description The lowest and the highest zoom of its tiles; `null` if the file is damaged. */
            zooms?: number[] | null;
        };
        /** @description The street maps on this device. */
        StreetMaps: {
            /** @description By name. */
            maps: components["schemas"]["StreetMapBody"][];
        };
        /** @description The server from which this device fetches streets. */
        StreetServer: {
            /** @description The address of its `TileJSON`. */
            address: string;
            /** @description Whether an admin has agreed. No request is sent to it before. */
            agreed: boolean;
            /** @description Whose data it has, as plain text. Show it with the map. */
            attribution: string;
            /**
             * Format: int64
             * @description The size of the tiles that this device keeps.
             */
            cached_bytes: number;
            /**
             * Format: int32
             * @description The highest zoom of its tiles.
             */
            max_zoom: number;
        };
        /** @description Whether to use a map server, and which. */
        StreetServerChange: {
            /** @description The address of its `TileJSON`, or `null` for that of `OpenFreeMap`. Without this field, the address stays. */
            address?: string | null;
            /** @description Whether it may be asked. It then learns which areas are looked at. */
            agreed: boolean;
        };
        /** @description A search suggestion. */
        SuggestionBody: {
            /**
             * Format: int64
             * @description Number of photos with exactly this value.
             */
            count: number;
            /** @description `tag`, `album`, `person`, `place`, `camera` or `field.NAME`. */
            field: string;
            /** @description The value to search for; empty for a custom field. */
            name: string;
            /** @description The query for this suggestion. */
            query: string;
        };
        /** @description Search suggestions. */
        Suggestions: {
            /** @description At most ten, those with the most photos first. */
            suggestions: components["schemas"]["SuggestionBody"][];
        };
        /** @description The status in a few words. */
        Summary: {
            /** @description What to do about it. Absent if there is nothing to do. */
            advice?: components["schemas"]["StatusAdvice"];
            /** @description The photos that are not safe, the worst first. */
            risks: components["schemas"]["Risk"][];
            /** @description The status line. The first sentence says whether any photo is at risk. */
            sentences: components["schemas"]["Sentence"][];
            /** @description Whether the line and its advice are those of the first risk, which then need not be shown again. */
            tells_risk: boolean;
            /** @description How urgent it is. */
            tone: components["schemas"]["Tone"];
        };
        /** @description The household's tags. */
        Tags: {
            /** @description By name. The counts include only photos with exactly this tag. */
            tags: components["schemas"]["Counted"][];
        };
        /**
         * @description How exactly a capture time is known. `taken_at` then is the start of that day, month or year.
         * @enum {string}
         */
        TakenPrecision: "time" | "day" | "month" | "year";
        /** @description A task that a device has claimed. */
        TaskBody: {
            /** @description The id of the device that does it. */
            device: string;
            /** @description That device's name; `null` if it has left the household. */
            name?: string | null;
            /** @description The task's name. */
            task: string;
            /**
             * Format: int64
             * @description The height of the block with the claim.
             */
            token: number;
            /** @description When another device may claim it, unless it is done or renewed before. */
            until: string;
        };
        /** @description Tasks that only one device does for the household. */
        Tasks: {
            bucket?: null | components["schemas"]["BucketBody"];
            /** @description Tasks that a device has claimed, by name. */
            tasks: components["schemas"]["TaskBody"][];
        };
        /** @description What is left to do after a device was stolen. */
        TheftSteps: {
            /** @description The stolen device's name. Null if there was no theft, or the list was closed. */
            device?: string | null;
            /** @description The devices that were removed, but not as stolen. They can still be reported. */
            former: components["schemas"]["FormerDevice"][];
            /** @description Its id, hex. */
            id?: string | null;
            /** @description Whether the recovery key has to be replaced. */
            needs_key: boolean;
            /** @description Whether the password is still the one that the device knows. */
            needs_password: boolean;
            /** @description Always empty, because no step waits for an update. */
            outdated: string[];
            /** @description Whether its removal is not finished. All other steps wait for that. */
            removing: boolean;
            /** @description What has ended with it. */
            revoked: components["schemas"]["RevokedBody"];
            /** @description The webhooks whose receivers need the new secret. */
            webhooks: components["schemas"]["RenewedWebhook"][];
        };
        /** @description A thing in a picture. */
        ThingBody: {
            /** @description Its German name. */
            de: string;
            /** @description Its English name. */
            en: string;
            /** @description The value for `thing:`. */
            id: string;
        };
        /** @description What a phone knows about itself. */
        ThisPhone: {
            /** @description Where it reaches the household. */
            addresses: components["schemas"]["PhoneAddress"][];
            /** @description Its own token, if this answer sets the cookie for the app. The page needs it for other addresses and for apps. */
            family_token?: string | null;
            /** @description The name of the household. */
            household: string;
            /** @description The name of its token. */
            name: string;
        };
        /**
         * @description What people answer. `trash` is like `accept`, but moves clutter to the trash instead of the archive.
         * @enum {string}
         */
        TidyAnswer: "accept" | "trash" | "dismiss";
        /** @description An answer to proposals of one card. */
        TidyBody: {
            /** @description With one trip: further photos for its album, from its `photos_of_days`. */
            also?: string[];
            /** @description The answer. */
            answer: components["schemas"]["TidyAnswer"];
            /** @description The card. */
            card: components["schemas"]["CardName"];
            /** @description Photos that stay as they are, and are not proposed again. */
            except?: string[];
            /**
             * @description The first day of that one trip, such as `2024-07-03`. Its earlier photos stay as they are. On a day that it did
             *     not have, it gets the photos of its cameras.
             */
            first_day?: string | null;
            /** @description With several proposals of the card `trips`: they are one trip, and get one album. */
            join?: boolean;
            /** @description The same for its last day. */
            last_day?: string | null;
            /**
             * @description With a single proposal for an album: the name for that, in place of its title. If an album has this name, it
             *     gets the photos.
             */
            name?: string | null;
            /**
             * @description The ids of proposals, or the card's `version`. Without it, whatever the card has now. Accepting a whole card
             *     leaves out proposals with `needs_own_answer`.
             */
            proposals?: string[] | null;
        };
        /** @description The proposals of one kind. */
        TidyCard: {
            /**
             * Format: int64
             * @description How many of them can be accepted.
             */
            acceptable: number;
            /**
             * Format: int64
             * @description The size of these photos.
             */
            bytes: number;
            /** @description The kind. */
            card: components["schemas"]["CardName"];
            /**
             * Format: int64
             * @description The sum of their counts.
             */
            photos: number;
            /** @description The requested ones. */
            proposals: components["schemas"]["ProposalBody"][];
            /**
             * Format: int64
             * @description The number of its proposals.
             */
            total: number;
            /** @description Stands for all its proposals in an answer. It changes with any of them. */
            version: string;
        };
        /** @description What is left to sort. */
        TidyCards: {
            /** @description The cards that have proposals, in the best order for working through them. */
            cards: components["schemas"]["TidyCard"][];
        };
        /** @description Number of photos by month. */
        Timeline: {
            /**
             * Format: int64
             * @description The chain height of this timeline.
             */
            height: number;
            /** @description Newest first; months without photos are absent. */
            months: components["schemas"]["MonthCount"][];
            /**
             * Format: int64
             * @description The same for files that are no photos or videos.
             */
            other_files?: number | null;
            /**
             * Format: int64
             * @description Number of photos, not counting the trash.
             */
            total: number;
            /**
             * Format: int64
             * @description With `dated`: the number of photos that have only the time of their file. They are not in `total`.
             */
            undated?: number | null;
        };
        /** @description A named token, without its secret. */
        TokenBody: {
            /** @description When it was created. */
            created_at: string;
            /** @description Whether that time has passed. */
            expired: boolean;
            /** @description When it expires; `null`: never. */
            expires_at?: string | null;
            /** @description When it was last used on this device, to the minute; `null`: never. */
            last_used_at?: string | null;
            /** @description Its name. */
            name: string;
            /** @description What it allows. */
            scope: components["schemas"]["ScopeBody"];
            /** @description While it is pending, only this device accepts it. */
            state: components["schemas"]["State"];
        };
        /** @description A new token. */
        TokenCreated: components["schemas"]["TokenBody"] & {
            /** @description The secret. It is not shown again. */
            token: string;
        };
        /** @description The household's tokens. */
        Tokens: {
            /** @description By name, including expired ones. */
            tokens: components["schemas"]["TokenBody"][];
        };
        /**
         * @description How urgent a status is.
         * @enum {string}
         */
        Tone: "good" | "waiting" | "warning" | "trouble";
        /** @description Levels, as in other photo editors. */
        ToneBody: {
            /**
             * Format: int32
             * @description The value that becomes black, 0 to 254.
             */
            black: number;
            /**
             * Format: double
             * @description From 0.2 to 5. More than 1 brightens the middle tones.
             */
            gamma: number;
            /**
             * Format: int32
             * @description The value that becomes white, 1 to 255.
             */
            white: number;
        };
        /** @description The transfers of this device. */
        TransfersBody: {
            /** @description Whether copying is paused. Changes, and photos that people open, still travel. */
            paused: boolean;
            receiving?: null | components["schemas"]["FlowBody"];
            sending?: null | components["schemas"]["FlowBody"];
            /**
             * Format: int64
             * @description The limit of all uploads together in bytes a second; 0 if there is none.
             */
            upload_limit: number;
        };
        /** @description A change of this device's transfers; absent fields stay unchanged. */
        TransfersChange: {
            /**
             * @description Whether copying is paused.
             * @default null
             */
            paused?: boolean | null;
            /**
             * Format: int64
             * @description Bytes a second, at least 12,500; 0 for no limit.
             * @default null
             */
            upload_limit?: number | null;
        };
        /** @description A photo that can go into the album of a trip. */
        TripPhoto: {
            /** @description The photo. */
            id: string;
            /** @description `false` if it goes into the album only when an answer names it in `also`. */
            proposed: boolean;
            /** @description Its capture time, as exactly as it is known. */
            taken_at?: string | null;
        };
        /** @description What a TV plays. */
        TvShow: {
            /** @description When it ends. */
            ends_at: string;
            /** @description Sixteen hex digits. */
            id: string;
            /** @description The name of the album or memory. */
            title: string;
        };
        /** @description The TVs at this device. */
        TvShows: {
            /** @description The addresses that a TV can open on the port for phones. Empty while that is closed. */
            addresses: string[];
            /** @description What they play. */
            shows: components["schemas"]["TvShow"][];
        };
        /** @description What a TV's browser does. It has either `code` or `show`. */
        TvStatus: {
            /** @description The six digits that it shows while it waits. */
            code?: string | null;
            /** @description The photos of that show, in their order. */
            photos: components["schemas"]["SharedPhoto"][];
            show?: null | components["schemas"]["TvShow"];
        };
        /** @description Result of an undo. */
        UndoDone: {
            /** @description After an undo: the action to pass to `POST /redo`. After a redo: the one to pass to `POST /undo`. */
            action?: string;
            /** @description When the undone action took place, by that device's clock. */
            at?: string | null;
            change?: null | components["schemas"]["ChangeBody"];
            /**
             * Format: int64
             * @description The chain height that includes the undo; this device's height while it is pending.
             */
            height: number;
            /**
             * Format: int64
             * @description How many of those are photos that the action kept in place of others, if any are. They were not in the trash.
             */
            kept?: number | null;
            label?: null | components["schemas"]["MovedBody"];
            /**
             * Format: int64
             * @description How many of those are files that belong to another one, if any are.
             */
            parts?: number | null;
            /** @description With `changed`: whether a newer version had read the files again, and found better dates or places. */
            reread?: boolean;
            /**
             * Format: int64
             * @description Number of photos that were left unchanged because of later edits.
             */
            skipped: number;
            /** @description Whether the undo is in the chain. */
            state: components["schemas"]["State"];
            /**
             * Format: int64
             * @description Number of photos on which something was undone; while the undo is pending, as seen on this device.
             */
            undone: number;
            /** @description The kind of action that was undone. */
            what: components["schemas"]["UndoneWhat"];
        };
        /** @description The effect of an undo. */
        UndoForeseen: {
            /** @description Pass it to `POST /undo` to undo exactly what this preview describes. */
            action?: string;
            /** @description When the action took place, by that device's clock. */
            at?: string | null;
            change?: null | components["schemas"]["ChangeBody"];
            /**
             * Format: int64
             * @description Photos that would be restored from the trash but cannot be opened, because their originals were purged or are
             *     known to be missing everywhere.
             */
            gone: number;
            /** @description The names of some of them. */
            gone_names: string[];
            label?: null | components["schemas"]["MovedBody"];
            /**
             * Format: int64
             * @description Number of photos that the action changed.
             */
            photos: number;
            /** @description With `changed`: whether a newer version had read the files again, and found better dates or places. */
            reread?: boolean;
            /** @description The kind of action that would be undone. */
            what: components["schemas"]["UndoneWhat"];
        };
        /**
         * @description The kind of action that was undone.
         * @enum {string}
         */
        UndoneWhat: "added" | "changed" | "label";
        /** @description What a stolen device can still use. */
        UnfinishedTheft: {
            /** @description Whether the recovery key has to be replaced. */
            needs_key: boolean;
            /** @description Whether the password has to be replaced. */
            needs_password: boolean;
            /** @description The stolen device's name, while its removal waits. Null afterwards. */
            removing?: string | null;
        };
        /** @description What unlocks the hidden photos. */
        UnlockBody: {
            /** @description The household's password, if it has one. */
            password?: string | null;
        };
        /** @description A folder with all originals and their sidecars. */
        UpdatedFolder: {
            /** @description Its absolute path. */
            path: string;
            /** @description The path of each photo in it. */
            template: string;
            /** @description Why it is not up to date. */
            trouble?: string | null;
            /** @description The stable code of `trouble`, if it has one. */
            trouble_code?: string | null;
            trouble_said?: null | components["schemas"]["SaidBody"];
            /**
             * Format: int64
             * @description The photos that still have to be looked at or written; `null` until the folder is looked at.
             */
            waiting?: number | null;
        };
        /** @description The folders that this device keeps up to date. */
        UpdatedFolders: {
            /** @description In the order in which they were added. */
            folders: components["schemas"]["UpdatedFolder"][];
        };
        /** @description How many uploaded files are no new photos, as in the receipt of an import. */
        UploadCounts: {
            /**
             * Format: int64
             * @description Files that are neither photos nor videos.
             */
            other_files: number;
            /**
             * Format: int64
             * @description Files that belong to another photo, such as the video of a Live Photo.
             */
            parts: number;
            /**
             * Format: int64
             * @description Changed files of photos that the library had.
             */
            versions: number;
        };
        /** @description What an export says about the files of a folder. */
        UploadDetails: {
            /** @description Only the files that it knows, in the order of the paths. */
            files: components["schemas"]["FileDetails"][];
        };
        /** @description A form with files. The names of its fields do not matter, and fields without a file name are ignored. */
        UploadForm: {
            /**
             * Format: binary
             * @description A file; may be repeated.
             */
            file: string;
        };
        /** @description The files that a client has. */
        UploadPaths: {
            /** @description Their paths, with `/` between folders. They are only compared, never opened. */
            paths: string[];
        };
        /** @description The files to upload. */
        UploadPlan: {
            /** @description Only if the folder has an encrypted backup of Kinfolio: the positions of its files. None of them is uploaded. */
            encrypted_backup?: number[] | null;
            /**
             * @description Only if the folder has an export or a library of another program: the positions of its text files. Send these to
             *     `POST /api/v1/upload-details` before any upload. Otherwise photos that were hidden there are shown.
             */
            lists?: number[] | null;
            /** @description In the order of the paths. */
            uploads: components["schemas"]["PlannedUpload"][];
        };
        /** @description How far an upload is. */
        UploadProgress: {
            /**
             * Format: int64
             * @description The size of the file in bytes.
             */
            length: number;
            /**
             * Format: int64
             * @description How many bytes are stored.
             */
            offset: number;
            /** @description The id of the photo, once the upload is complete. */
            photo?: string | null;
        };
        /**
         * @description Whether the file is new.
         * @enum {string}
         */
        UploadStatus: "added" | "duplicate";
        /** @description Result of an upload. */
        Uploaded: {
            /** @description Whether the upload supplied details that the photo lacked or that were only estimated. */
            completed?: boolean;
            /** @description Details in the upload that differ from the photo's. The photo keeps its own. */
            differing?: string | null;
            /** @description The same as separate messages, for translation. */
            differing_said?: components["schemas"]["SaidBody"][];
            /**
             * Format: int64
             * @description The chain height that includes it.
             */
            height: number;
            /** @description SHA-256 of the bytes, hex. */
            id: string;
            /** @description Whether the stored original was damaged and is now repaired. */
            mended?: boolean;
            /** @description If the body is a form with several files: the results of those after the first. */
            others?: components["schemas"]["Uploaded"][];
            /** @description Whether its photo was known but its original was missing on every device of the household. */
            returned: boolean;
            /** @description Whether the record is in the chain. */
            state: components["schemas"]["State"];
            /** @description Whether the file is new. */
            status: components["schemas"]["UploadStatus"];
            /** @description Whether its photo is already in the library and stays in the trash. */
            trashed: boolean;
            /** @description Parts that could not be read, although the file was stored. */
            warning?: string | null;
            /** @description The same as separate messages, for translation. */
            warning_said: components["schemas"]["SaidBody"][];
        };
        /** @description The files that a client has uploaded. */
        UploadedIds: {
            /** @description The ids of those that were new. */
            ids: string[];
        };
        /** @description One version. The routes for a photo's previews and its original take its id too. */
        VersionBody: {
            /** @description When Kinfolio got it; `null` while that is pending. */
            added_at?: string | null;
            /** @description Whether a device or a backup has its file. If not, only its previews may be left. */
            available: boolean;
            /** @description Whether it has another picture than the version before it. Otherwise only its details differ. */
            edited: boolean;
            /**
             * Format: int32
             * @description Its height.
             */
            height: number;
            /** @description The SHA-256 of its file. */
            id: string;
            /** @description Whether it can be made another photo. That needs a version with another picture. */
            separable: boolean;
            /** @description Whether it is the one that is shown for the photo. */
            shown: boolean;
            /**
             * Format: int64
             * @description The length of its file in bytes.
             */
            size: number;
            /**
             * Format: int32
             * @description Its width in pixels without adjustments; 0 if unknown.
             */
            width: number;
        };
        /**
         * @description What becomes of a version.
         * @enum {string}
         */
        VersionChoice: "use" | "separate";
        /** @description A person's choice about one version. */
        VersionChosen: {
            /** @description What becomes of it. */
            choice: components["schemas"]["VersionChoice"];
        };
        /**
         * @description What has happened to the versions of a photo.
         * @enum {string}
         */
        VersionEvent: "edited" | "used" | "separated" | "joined";
        /** @description The versions of a photo. */
        Versions: {
            /** @description The latest one is last. A photo whose file has never changed has one. */
            versions: components["schemas"]["VersionBody"][];
        };
        /** @description The sound of a video. */
        VideoSound: {
            /** @description Whether browsers play it. */
            sound: components["schemas"]["SoundKind"];
        };
        /**
         * @description Whether a video can be played in a browser.
         * @enum {string}
         */
        VideoState: "ready" | "converting";
        /** @description What a visitor has opened. */
        VisitBody: {
            /** @description The link. */
            link: components["schemas"]["LinkBody"];
            /**
             * Format: int64
             * @description The largest file that a guest can add, in bytes.
             */
            upload_bytes_max: number;
        };
        /**
         * @description Why changes wait for a person.
         * @enum {string}
         */
        WaitReasonBody: "removed" | "old_key" | "shows_more";
        /**
         * @description Why a device waits.
         * @enum {string}
         */
        WaitingFor: "battery" | "import";
        /** @description A watched folder. */
        WatchedFolder: {
            /** @description Whether a running program watches it now. */
            active: boolean;
            /**
             * Format: int64
             * @description Photos added since that program started.
             */
            added: number;
            /** @description When the last of them was added. */
            added_at?: string | null;
            /** @description Albums for its photos. */
            albums: string[];
            /** @description Whether its files stay in place instead of being copied. */
            in_place?: boolean;
            /** @description The first thousand of those, each with the reason. */
            left_out?: components["schemas"]["Rejected"][];
            /**
             * Format: int64
             * @description Number of files that are left out on purpose. A folder that is not entered counts once.
             */
            left_out_count?: number;
            /** @description Whether it is not there. Watching continues when it is back. */
            missing: boolean;
            /** @description Its absolute path. */
            path: string;
            /** @description The first thousand of those files. */
            rejected?: components["schemas"]["Rejected"][];
            /** @description Tags for its photos. */
            tags: string[];
            /** @description Why files could not be imported. They are tried again. */
            trouble?: string | null;
            /** @description The stable code of `trouble`, if it has one. */
            trouble_code?: string | null;
            trouble_said?: null | components["schemas"]["SaidBody"];
            /**
             * Format: int64
             * @description Files that are not imported yet, for example because they still grow.
             */
            waiting: number;
        };
        /** @description The folders that this device watches. */
        WatchedFolders: {
            /** @description In the order in which they were added. */
            folders: components["schemas"]["WatchedFolder"][];
        };
        /** @description A webhook, without its secret. */
        WebhookBody: {
            /** @description The id of the device that calls it. */
            device: string;
            /**
             * Format: int64
             * @description The height up to which changes were delivered; `null` on other devices.
             */
            height?: number | null;
            /** @description Its name. */
            name: string;
            /** @description The scheme, host and port of its address. The rest can be a secret. */
            origin: string;
            /** @description Why the last call failed; `null` if it worked. */
            trouble?: string | null;
        };
        /** @description A new webhook. */
        WebhookCreated: components["schemas"]["WebhookBody"] & {
            /** @description The key of its signatures, in the form of Standard Webhooks. It is not shown again. */
            secret: string;
        };
        /** @description The household's webhooks. */
        Webhooks: {
            /** @description By name. */
            webhooks: components["schemas"]["WebhookBody"][];
        };
        /** @description A value and who wrote it. */
        WrittenBody: {
            /** @description The device that wrote it. */
            device: string;
            /** @description That device's name; `null` if the chain does not contain it. */
            device_name?: string | null;
            /** @description The edit's id. */
            edit: string;
            /** @description The field's name, as in a change. */
            field: string;
            /**
             * Format: int64
             * @description The block that contains the edit; `null` while it is pending.
             */
            height?: number | null;
            /** @description The value, as in a change. */
            value: Record<string, never>;
        };
    };
    responses: {
        /** @description What went wrong */
        Problem: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": {
                    /**
                     * Format: int32
                     * @description For `bad_query`: the position in the query, in characters from 0.
                     */
                    at?: number | null;
                    /** @description Stable name of the kind of problem, for programs. */
                    code: string;
                    /** @description What happened, to what, and what to do next. */
                    detail: string;
                    /**
                     * Format: int32
                     * @description For `too_many_attempts`: how long to wait, in seconds.
                     */
                    retry_after?: number | null;
                    said?: null | components["schemas"]["SaidBody"];
                    /**
                     * Format: int32
                     * @description The HTTP status.
                     */
                    status: number;
                    /** @description The name of the HTTP status. */
                    title: string;
                    /** @description A URI that names the kind of problem: `urn:kinfolio:problem:CODE`. */
                    type: string;
                };
            };
        };
    };
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type AbsentBody = components['schemas']['AbsentBody'];
export type AccessResumed = components['schemas']['AccessResumed'];
export type AdjustmentsBody = components['schemas']['AdjustmentsBody'];
export type AdminToken = components['schemas']['AdminToken'];
export type AdviceId = components['schemas']['AdviceId'];
export type Age = components['schemas']['Age'];
export type AlbumBody = components['schemas']['AlbumBody'];
export type AlbumChange = components['schemas']['AlbumChange'];
export type AlbumOverview = components['schemas']['AlbumOverview'];
export type AlbumStop = components['schemas']['AlbumStop'];
export type Albums = components['schemas']['Albums'];
export type AlikeBody = components['schemas']['AlikeBody'];
export type AlternativeBody = components['schemas']['AlternativeBody'];
export type AwayDevice = components['schemas']['AwayDevice'];
export type BackupFolder = components['schemas']['BackupFolder'];
export type BackupLocation = components['schemas']['BackupLocation'];
export type BackupTested = components['schemas']['BackupTested'];
export type Badge = components['schemas']['Badge'];
export type BatchBody = components['schemas']['BatchBody'];
export type BehindBody = components['schemas']['BehindBody'];
export type BirthdayBody = components['schemas']['BirthdayBody'];
export type BirthdayChange = components['schemas']['BirthdayChange'];
export type Birthdays = components['schemas']['Birthdays'];
export type BlockBody = components['schemas']['BlockBody'];
export type BlockDetail = components['schemas']['BlockDetail'];
export type BlockEvent = components['schemas']['BlockEvent'];
export type BucketBody = components['schemas']['BucketBody'];
export type Cameras = components['schemas']['Cameras'];
export type CardName = components['schemas']['CardName'];
export type Cards = components['schemas']['Cards'];
export type CertificateCheck = components['schemas']['CertificateCheck'];
export type ChangeBody = components['schemas']['ChangeBody'];
export type ChangesBody = components['schemas']['ChangesBody'];
export type ChannelsBody = components['schemas']['ChannelsBody'];
export type CheckBody = components['schemas']['CheckBody'];
export type CheckJob = components['schemas']['CheckJob'];
export type CheckedFiles = components['schemas']['CheckedFiles'];
export type CloudCredentials = components['schemas']['CloudCredentials'];
export type CloudLinkBody = components['schemas']['CloudLinkBody'];
export type CloudLinkState = components['schemas']['CloudLinkState'];
export type CloudLinks = components['schemas']['CloudLinks'];
export type ClusterBody = components['schemas']['ClusterBody'];
export type ConflictBody = components['schemas']['ConflictBody'];
export type ContinueAnyway = components['schemas']['ContinueAnyway'];
export type Counted = components['schemas']['Counted'];
export type DamageDismissed = components['schemas']['DamageDismissed'];
export type DamageSummary = components['schemas']['DamageSummary'];
export type DamagedFolder = components['schemas']['DamagedFolder'];
export type DamagedFolders = components['schemas']['DamagedFolders'];
export type DayPlace = components['schemas']['DayPlace'];
export type Decided = components['schemas']['Decided'];
export type Defined = components['schemas']['Defined'];
export type DeletedFiles = components['schemas']['DeletedFiles'];
export type DeletedFilesAnswer = components['schemas']['DeletedFilesAnswer'];
export type DeviceBody = components['schemas']['DeviceBody'];
export type DeviceChange = components['schemas']['DeviceChange'];
export type DeviceRemoved = components['schemas']['DeviceRemoved'];
export type DevicesEvent = components['schemas']['DevicesEvent'];
export type DiskBody = components['schemas']['DiskBody'];
export type DownloadBody = components['schemas']['DownloadBody'];
export type DownloadProblemBody = components['schemas']['DownloadProblemBody'];
export type DownloadProblemCode = components['schemas']['DownloadProblemCode'];
export type EditBody = components['schemas']['EditBody'];
export type EditsBody = components['schemas']['EditsBody'];
export type EditsDone = components['schemas']['EditsDone'];
export type EntryBody = components['schemas']['EntryBody'];
export type ExportBody = components['schemas']['ExportBody'];
export type ExportJob = components['schemas']['ExportJob'];
export type ExportState = components['schemas']['ExportState'];
export type Exports = components['schemas']['Exports'];
export type ExposureBody = components['schemas']['ExposureBody'];
export type FaceAction = components['schemas']['FaceAction'];
export type FaceBody = components['schemas']['FaceBody'];
export type FaceDecision = components['schemas']['FaceDecision'];
export type FaceGroup = components['schemas']['FaceGroup'];
export type FaceGroups = components['schemas']['FaceGroups'];
export type FaceMarkBody = components['schemas']['FaceMarkBody'];
export type FaceRef = components['schemas']['FaceRef'];
export type FaceVerdict = components['schemas']['FaceVerdict'];
export type FacetsBody = components['schemas']['FacetsBody'];
export type FieldBody = components['schemas']['FieldBody'];
export type FieldChange = components['schemas']['FieldChange'];
export type FieldKind = components['schemas']['FieldKind'];
export type Fields = components['schemas']['Fields'];
export type FileDetails = components['schemas']['FileDetails'];
export type FileListBody = components['schemas']['FileListBody'];
export type FileRole = components['schemas']['FileRole'];
export type FlowBody = components['schemas']['FlowBody'];
export type FolderChoice = components['schemas']['FolderChoice'];
export type FolderChosen = components['schemas']['FolderChosen'];
export type FolderComing = components['schemas']['FolderComing'];
export type FolderDestination = components['schemas']['FolderDestination'];
export type FolderGivenUp = components['schemas']['FolderGivenUp'];
export type FolderInPlace = components['schemas']['FolderInPlace'];
export type FolderQuestion = components['schemas']['FolderQuestion'];
export type FolderStateName = components['schemas']['FolderStateName'];
export type FoldersInPlace = components['schemas']['FoldersInPlace'];
export type FormatBody = components['schemas']['FormatBody'];
export type FormatName = components['schemas']['FormatName'];
export type FormerDevice = components['schemas']['FormerDevice'];
export type FoundBackup = components['schemas']['FoundBackup'];
export type GoodFilesWanted = components['schemas']['GoodFilesWanted'];
export type GroupBody = components['schemas']['GroupBody'];
export type GroupFaces = components['schemas']['GroupFaces'];
export type GuessedFrom = components['schemas']['GuessedFrom'];
export type Health = components['schemas']['Health'];
export type HeldAnswer = components['schemas']['HeldAnswer'];
export type HeldAnswered = components['schemas']['HeldAnswered'];
export type HeldBody = components['schemas']['HeldBody'];
export type HeldChanges = components['schemas']['HeldChanges'];
export type HeldPhoto = components['schemas']['HeldPhoto'];
export type HeldWhat = components['schemas']['HeldWhat'];
export type HeldWhy = components['schemas']['HeldWhy'];
export type HiddenKey = components['schemas']['HiddenKey'];
export type History = components['schemas']['History'];
export type HistoryItem = components['schemas']['HistoryItem'];
export type HouseholdBody = components['schemas']['HouseholdBody'];
export type HouseholdChange = components['schemas']['HouseholdChange'];
export type HouseholdChanged = components['schemas']['HouseholdChanged'];
export type ImmichSource = components['schemas']['ImmichSource'];
export type ImportBody = components['schemas']['ImportBody'];
export type ImportJob = components['schemas']['ImportJob'];
export type ImportRoom = components['schemas']['ImportRoom'];
export type ImportState = components['schemas']['ImportState'];
export type Imports = components['schemas']['Imports'];
export type InvitationBody = components['schemas']['InvitationBody'];
export type InvitationListed = components['schemas']['InvitationListed'];
export type InvitationMade = components['schemas']['InvitationMade'];
export type InvitationState = components['schemas']['InvitationState'];
export type JobName = components['schemas']['JobName'];
export type JobStatus = components['schemas']['JobStatus'];
export type KeepBody = components['schemas']['KeepBody'];
export type KnownPhotos = components['schemas']['KnownPhotos'];
export type LabelChange = components['schemas']['LabelChange'];
export type LateChangesAnswer = components['schemas']['LateChangesAnswer'];
export type LateChangesBody = components['schemas']['LateChangesBody'];
export type LedgerStatus = components['schemas']['LedgerStatus'];
export type LetIn = components['schemas']['LetIn'];
export type LinkBody = components['schemas']['LinkBody'];
export type LinkBucket = components['schemas']['LinkBucket'];
export type LinkCreated = components['schemas']['LinkCreated'];
export type LinkEstimate = components['schemas']['LinkEstimate'];
export type LinkUpload = components['schemas']['LinkUpload'];
export type Links = components['schemas']['Links'];
export type ListBody = components['schemas']['ListBody'];
export type ListName = components['schemas']['ListName'];
export type LostFileBody = components['schemas']['LostFileBody'];
export type MapBody = components['schemas']['MapBody'];
export type MemberBody = components['schemas']['MemberBody'];
export type ModelDownload = components['schemas']['ModelDownload'];
export type ModelProblem = components['schemas']['ModelProblem'];
export type ModelProblemCode = components['schemas']['ModelProblemCode'];
export type Month = components['schemas']['Month'];
export type MonthCount = components['schemas']['MonthCount'];
export type MonthDays = components['schemas']['MonthDays'];
export type MovedBody = components['schemas']['MovedBody'];
export type NameFound = components['schemas']['NameFound'];
export type NamedPhoto = components['schemas']['NamedPhoto'];
export type NamesBody = components['schemas']['NamesBody'];
export type NamesFound = components['schemas']['NamesFound'];
export type NewCloudLink = components['schemas']['NewCloudLink'];
export type NewDownload = components['schemas']['NewDownload'];
export type NewLabel = components['schemas']['NewLabel'];
export type NewLinkBody = components['schemas']['NewLinkBody'];
export type NewPassword = components['schemas']['NewPassword'];
export type NewPhone = components['schemas']['NewPhone'];
export type NewSignInCode = components['schemas']['NewSignInCode'];
export type NewToken = components['schemas']['NewToken'];
export type NewTvShow = components['schemas']['NewTvShow'];
export type NewUpdatedFolder = components['schemas']['NewUpdatedFolder'];
export type NewVisit = components['schemas']['NewVisit'];
export type NewWatched = components['schemas']['NewWatched'];
export type NewWebhook = components['schemas']['NewWebhook'];
export type NotExported = components['schemas']['NotExported'];
export type Note = components['schemas']['Note'];
export type OfflineIndex = components['schemas']['OfflineIndex'];
export type OfflinePart = components['schemas']['OfflinePart'];
export type OrderBody = components['schemas']['OrderBody'];
export type OtherFile = components['schemas']['OtherFile'];
export type OverdueBody = components['schemas']['OverdueBody'];
export type OwnPlaceBody = components['schemas']['OwnPlaceBody'];
export type OwnPlaces = components['schemas']['OwnPlaces'];
export type OwnSafety = components['schemas']['OwnSafety'];
export type OwnUpload = components['schemas']['OwnUpload'];
export type OwnUploads = components['schemas']['OwnUploads'];
export type PartBody = components['schemas']['PartBody'];
export type PausedAccessList = components['schemas']['PausedAccessList'];
export type PausedBody = components['schemas']['PausedBody'];
export type PausedKindBody = components['schemas']['PausedKindBody'];
export type People = components['schemas']['People'];
export type PhoneAddress = components['schemas']['PhoneAddress'];
export type PhoneBody = components['schemas']['PhoneBody'];
export type PhoneConnected = components['schemas']['PhoneConnected'];
export type PhoneLink = components['schemas']['PhoneLink'];
export type Phones = components['schemas']['Phones'];
export type PhonesChange = components['schemas']['PhonesChange'];
export type PhotoCard = components['schemas']['PhotoCard'];
export type PhotoEdited = components['schemas']['PhotoEdited'];
export type PhotoIds = components['schemas']['PhotoIds'];
export type PhotoKind = components['schemas']['PhotoKind'];
export type PhotoRecord = components['schemas']['PhotoRecord'];
export type PhotoSharing = components['schemas']['PhotoSharing'];
export type PhotosEvent = components['schemas']['PhotosEvent'];
export type PhraseBody = components['schemas']['PhraseBody'];
export type PlaceKind = components['schemas']['PlaceKind'];
export type PlaceLevel = components['schemas']['PlaceLevel'];
export type PlaceOffer = components['schemas']['PlaceOffer'];
export type PlaceOffers = components['schemas']['PlaceOffers'];
export type PlaceReview = components['schemas']['PlaceReview'];
export type PlaceReviews = components['schemas']['PlaceReviews'];
export type PlaceTree = components['schemas']['PlaceTree'];
export type PlacementBody = components['schemas']['PlacementBody'];
export type Places = components['schemas']['Places'];
export type PlannedUpload = components['schemas']['PlannedUpload'];
export type PowerBody = components['schemas']['PowerBody'];
export type Prepared = components['schemas']['Prepared'];
export type Problem = components['schemas']['Problem'];
export type ProgressBody = components['schemas']['ProgressBody'];
export type ProposalBody = components['schemas']['ProposalBody'];
export type ProposalReason = components['schemas']['ProposalReason'];
export type ProposedPhoto = components['schemas']['ProposedPhoto'];
export type ProvingBody = components['schemas']['ProvingBody'];
export type PurgeBody = components['schemas']['PurgeBody'];
export type PurgeForeseen = components['schemas']['PurgeForeseen'];
export type RecentlyAdded = components['schemas']['RecentlyAdded'];
export type RecognitionChange = components['schemas']['RecognitionChange'];
export type RecognitionStatus = components['schemas']['RecognitionStatus'];
export type RecoverBody = components['schemas']['RecoverBody'];
export type RecoveredBody = components['schemas']['RecoveredBody'];
export type RecoveryKeyBody = components['schemas']['RecoveryKeyBody'];
export type RecoveryKeyFile = components['schemas']['RecoveryKeyFile'];
export type RefusedBody = components['schemas']['RefusedBody'];
export type RehearsalBody = components['schemas']['RehearsalBody'];
export type Rejected = components['schemas']['Rejected'];
export type RemarkBody = components['schemas']['RemarkBody'];
export type RemarkKindBody = components['schemas']['RemarkKindBody'];
export type Remedy = components['schemas']['Remedy'];
export type RenewedWebhook = components['schemas']['RenewedWebhook'];
export type ReorderBody = components['schemas']['ReorderBody'];
export type Replica = components['schemas']['Replica'];
export type ReportBody = components['schemas']['ReportBody'];
export type RevokedBody = components['schemas']['RevokedBody'];
export type Risk = components['schemas']['Risk'];
export type RiskKind = components['schemas']['RiskKind'];
export type RoleBody = components['schemas']['RoleBody'];
export type RotateBody = components['schemas']['RotateBody'];
export type Row = components['schemas']['Row'];
export type SafePhotos = components['schemas']['SafePhotos'];
export type SafetyBody = components['schemas']['SafetyBody'];
export type SaidBody = components['schemas']['SaidBody'];
export type SavedKey = components['schemas']['SavedKey'];
export type SavedSearch = components['schemas']['SavedSearch'];
export type ScopeBody = components['schemas']['ScopeBody'];
export type ScrubBody = components['schemas']['ScrubBody'];
export type SearchResults = components['schemas']['SearchResults'];
export type Searches = components['schemas']['Searches'];
export type SenderBody = components['schemas']['SenderBody'];
export type SenderKindBody = components['schemas']['SenderKindBody'];
export type Senders = components['schemas']['Senders'];
export type SentStateBody = components['schemas']['SentStateBody'];
export type Sentence = components['schemas']['Sentence'];
export type SentenceId = components['schemas']['SentenceId'];
export type SessionBody = components['schemas']['SessionBody'];
export type SessionState = components['schemas']['SessionState'];
export type SettingChoice = components['schemas']['SettingChoice'];
export type SettingConflictBody = components['schemas']['SettingConflictBody'];
export type SettingValue = components['schemas']['SettingValue'];
export type SharedDisk = components['schemas']['SharedDisk'];
export type SharedPage = components['schemas']['SharedPage'];
export type SharedPhoto = components['schemas']['SharedPhoto'];
export type ShiftBody = components['schemas']['ShiftBody'];
export type ShorterQuery = components['schemas']['ShorterQuery'];
export type SignInCode = components['schemas']['SignInCode'];
export type SoundKind = components['schemas']['SoundKind'];
export type SourceFolder = components['schemas']['SourceFolder'];
export type SourceFolders = components['schemas']['SourceFolders'];
export type StaleEvent = components['schemas']['StaleEvent'];
export type State = components['schemas']['State'];
export type StatusAdvice = components['schemas']['StatusAdvice'];
export type StatusRoute = components['schemas']['StatusRoute'];
export type StreetMapBody = components['schemas']['StreetMapBody'];
export type StreetMaps = components['schemas']['StreetMaps'];
export type StreetServer = components['schemas']['StreetServer'];
export type StreetServerChange = components['schemas']['StreetServerChange'];
export type SuggestionBody = components['schemas']['SuggestionBody'];
export type Suggestions = components['schemas']['Suggestions'];
export type Summary = components['schemas']['Summary'];
export type Tags = components['schemas']['Tags'];
export type TakenPrecision = components['schemas']['TakenPrecision'];
export type TaskBody = components['schemas']['TaskBody'];
export type Tasks = components['schemas']['Tasks'];
export type TheftSteps = components['schemas']['TheftSteps'];
export type ThingBody = components['schemas']['ThingBody'];
export type ThisPhone = components['schemas']['ThisPhone'];
export type TidyAnswer = components['schemas']['TidyAnswer'];
export type TidyBody = components['schemas']['TidyBody'];
export type TidyCard = components['schemas']['TidyCard'];
export type TidyCards = components['schemas']['TidyCards'];
export type Timeline = components['schemas']['Timeline'];
export type TokenBody = components['schemas']['TokenBody'];
export type TokenCreated = components['schemas']['TokenCreated'];
export type Tokens = components['schemas']['Tokens'];
export type Tone = components['schemas']['Tone'];
export type ToneBody = components['schemas']['ToneBody'];
export type TransfersBody = components['schemas']['TransfersBody'];
export type TransfersChange = components['schemas']['TransfersChange'];
export type TripPhoto = components['schemas']['TripPhoto'];
export type TvShow = components['schemas']['TvShow'];
export type TvShows = components['schemas']['TvShows'];
export type TvStatus = components['schemas']['TvStatus'];
export type UndoDone = components['schemas']['UndoDone'];
export type UndoForeseen = components['schemas']['UndoForeseen'];
export type UndoneWhat = components['schemas']['UndoneWhat'];
export type UnfinishedTheft = components['schemas']['UnfinishedTheft'];
export type UnlockBody = components['schemas']['UnlockBody'];
export type UpdatedFolder = components['schemas']['UpdatedFolder'];
export type UpdatedFolders = components['schemas']['UpdatedFolders'];
export type UploadCounts = components['schemas']['UploadCounts'];
export type UploadDetails = components['schemas']['UploadDetails'];
export type UploadForm = components['schemas']['UploadForm'];
export type UploadPaths = components['schemas']['UploadPaths'];
export type UploadPlan = components['schemas']['UploadPlan'];
export type UploadProgress = components['schemas']['UploadProgress'];
export type UploadStatus = components['schemas']['UploadStatus'];
export type Uploaded = components['schemas']['Uploaded'];
export type UploadedIds = components['schemas']['UploadedIds'];
export type VersionBody = components['schemas']['VersionBody'];
export type VersionChoice = components['schemas']['VersionChoice'];
export type VersionChosen = components['schemas']['VersionChosen'];
export type VersionEvent = components['schemas']['VersionEvent'];
export type Versions = components['schemas']['Versions'];
export type VideoSound = components['schemas']['VideoSound'];
export type VideoState = components['schemas']['VideoState'];
export type VisitBody = components['schemas']['VisitBody'];
export type WaitReasonBody = components['schemas']['WaitReasonBody'];
export type WaitingFor = components['schemas']['WaitingFor'];
export type WatchedFolder = components['schemas']['WatchedFolder'];
export type WatchedFolders = components['schemas']['WatchedFolders'];
export type WebhookBody = components['schemas']['WebhookBody'];
export type WebhookCreated = components['schemas']['WebhookCreated'];
export type Webhooks = components['schemas']['Webhooks'];
export type WrittenBody = components['schemas']['WrittenBody'];
export type ResponseProblem = components['responses']['Problem'];
export type $defs = Record<string, never>;
export interface operations {
    renew_admin_token: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AdminToken"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    albums: {
        parameters: {
            query?: {
                /** @description `true`: files that belong together count as one, such as a Live Photo and its video, or a RAW file and its JPEG. */
                group?: boolean;
                /** @description `true`: each album has `first` and `last`. */
                periods?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Albums"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    make_albums: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "Holidays"
                 *     }
                 */
                "application/json": components["schemas"]["NewLabel"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    remove_albums: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description percent-encoded, `/` as `%2F`
                 * @example Holidays
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    rename_albums: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description percent-encoded, `/` as `%2F`
                 * @example Holidays
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "Summer holidays"
                 *     }
                 */
                "application/json": components["schemas"]["LabelChange"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    album_overview: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description percent-encoded, `/` as `%2F`
                 * @example Holidays
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AlbumOverview"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    album_photos: {
        parameters: {
            query?: {
                /** @description Number of photos to skip: the value of `next` from the previous page. */
                from?: number;
                /** @description Photos per page; 100 by default. */
                limit?: number;
            };
            header?: never;
            path: {
                /**
                 * @description percent-encoded, `/` as `%2F`
                 * @example Holidays
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SearchResults"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    reorder_album: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description percent-encoded, `/` as `%2F`
                 * @example Holidays
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "before": "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752",
                 *       "ids": [
                 *         "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["ReorderBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Defined"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    change_album: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description percent-encoded, `/` as `%2F`
                 * @example Holidays
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "folder": "Travel",
                 *       "order": "newest"
                 *     }
                 */
                "application/json": components["schemas"]["AlbumChange"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Defined"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    groups: {
        parameters: {
            query?: {
                /** @description Number of groups to skip. */
                skip?: number;
                /** @description Groups per page, 1 to 500; 50 by default. */
                limit?: number;
                /** @description `false`: each file counts by itself, so that a RAW file and its JPEG can be a group. */
                group?: boolean;
                /** @description `true`: archived photos take part. */
                archived?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AlikeBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    keep_best: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "keep": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
                 *       "others": [
                 *         "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["KeepBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    import_archives: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "file": "the bytes of a file"
                 *     }
                 */
                "multipart/form-data": components["schemas"]["UploadForm"];
            };
        };
        responses: {
            /** @description Begun */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ImportJob"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    backup_disks: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BackupFolder"][];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    backup_folder: {
        parameters: {
            query: {
                /**
                 * @description An absolute path on this device.
                 * @example /srv/photos
                 */
                path: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BackupFolder"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    paused_access: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PausedAccessList"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    prepare_backup: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "bucket": "/media/usb/Family backup"
                 *     }
                 */
                "application/json": components["schemas"]["BackupLocation"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BackupTested"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    rehearse_restore: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RehearsalBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    resume_access: {
        parameters: {
            query?: {
                /** @description The ids to revoke instead, separated by commas */
                except?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AccessResumed"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    test_backup: {
        parameters: {
            query?: {
                /** @description Test only what a restore needs. */
                read_only?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "bucket": "/media/usb/Family backup"
                 *     }
                 */
                "application/json": components["schemas"]["BackupLocation"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BackupTested"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    birthdays: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Birthdays"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    cameras: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Cameras"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    cards: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Cards"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    check_certificate: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CertificateCheck"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    changes: {
        parameters: {
            query?: {
                /** @description `height` of the last answer; 0 (the default) for all photos. */
                since?: number;
                /** @description About how many photos to return: 1,000 by default, 10,000 at most. The list ends with a whole block. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ChangesBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    start_check: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "paths": [
                 *         "/media/anna/CARD"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["CheckBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CheckJob"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    check_job: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The check's id
                 * @example 5d41402abc4b2a76
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CheckJob"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    cancel_check: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The check's id
                 * @example 5d41402abc4b2a76
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CheckJob"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    create_cloud_link: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "album": "Holidays"
                 *     }
                 */
                "application/json": components["schemas"]["NewCloudLink"];
            };
        };
        responses: {
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LinkUpload"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    name_link_bucket: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "bucket": "s3://family-links"
                 *     }
                 */
                "application/json": components["schemas"]["LinkBucket"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CloudLinks"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    estimate_cloud_link: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "album": "Holidays"
                 *     }
                 */
                "application/json": components["schemas"]["NewCloudLink"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LinkEstimate"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    damaged_files: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DamagedFolders"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    dismiss_damage: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "folder": "/home/parent/Pictures"
                 *     }
                 */
                "application/json": components["schemas"]["DamageDismissed"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DamagedFolders"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    get_good_files_back: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "folder": "/home/parent/Pictures",
                 *       "to": "/home/parent/Good files"
                 *     }
                 */
                "application/json": components["schemas"]["GoodFilesWanted"];
            };
        };
        responses: {
            /** @description Begun */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ExportJob"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    list_deleted_files: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DeletedFiles"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    answer_deleted_files: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "ids": [
                 *         "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
                 *       ],
                 *       "trash": false
                 *     }
                 */
                "application/json": components["schemas"]["DeletedFilesAnswer"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DeletedFiles"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    devices: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["MemberBody"][];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    recover: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "household": "The Millers"
                 *     }
                 */
                "application/json": components["schemas"]["RecoverBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RecoveredBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    remove_device: {
        parameters: {
            query?: {
                /**
                 * @description The device is gone for good. If no majority is in reach, this device continues as the only voter instead of
                 *     waiting for one.
                 */
                gone?: boolean;
                /**
                 * @description The device is in other hands. This includes `gone`. Its links and webhooks end too, all browsers are signed out,
                 *     and the root certificate and the secrets of webhooks are replaced. `GET /api/v1/household/theft` has the rest.
                 */
                stolen?: boolean;
            };
            header?: never;
            path: {
                /**
                 * @description The device's id, hex
                 * @example 5d41402abc4b2a76b9719d911017c592
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DeviceRemoved"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    change_device: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The device's id, hex
                 * @example 5d41402abc4b2a76b9719d911017c592
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "Kitchen",
                 *       "placement": "recent:90"
                 *     }
                 */
                "application/json": components["schemas"]["DeviceChange"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["HouseholdChanged"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    follow: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The device's id, hex
                 * @example 5d41402abc4b2a76b9719d911017c592
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    settle_late_changes: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The device's id, hex
                 * @example 5d41402abc4b2a76b9719d911017c592
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "accept": true
                 *     }
                 */
                "application/json": components["schemas"]["LateChangesAnswer"];
            };
        };
        responses: {
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    prepare_download: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "ids": [
                 *         "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
                 *       ],
                 *       "name": "Holidays"
                 *     }
                 */
                "application/json": components["schemas"]["NewDownload"];
            };
        };
        responses: {
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DownloadBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    download: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The download's id
                 * @example 5d41402abc4b2a76
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/zip": string;
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    apply: {
        parameters: {
            query?: {
                /**
                 * @description `yes`: what the request sets is published through the links concerned. `ask`: if an edit puts photos into a
                 *     shared album, nothing changes and the answer is 409 `shown_through_link`. Otherwise the change is made in the
                 *     library, and `/api/v1/held-changes` lists it as not shared yet.
                 */
                share?: "ask" | "yes";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "change": {
                 *         "add_albums": [
                 *           "Holidays"
                 *         ]
                 *       },
                 *       "query": "taken:2019-07"
                 *     }
                 */
                "application/json": components["schemas"]["EditsBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    stream: {
        parameters: {
            query?: {
                /** @description Begin with `photos` events for everything that has changed after this height. */
                since?: number;
                /** @description Also send `stale` and `alive` events. */
                stale?: boolean;
            };
            header?: {
                /** @description As `since`, which it overrides */
                "Last-Event-ID"?: number | null;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Events */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/event-stream": string;
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    exports: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Exports"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    start_export: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "query": "album:Holidays",
                 *       "sidecars": true,
                 *       "to": "/media/usb/Holidays"
                 *     }
                 */
                "application/json": components["schemas"]["ExportBody"];
            };
        };
        responses: {
            /** @description Begun */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ExportJob"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    updated_folders: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["UpdatedFolders"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    keep_updated: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "path": "/srv/photos"
                 *     }
                 */
                "application/json": components["schemas"]["NewUpdatedFolder"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["UpdatedFolders"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    stop_updating: {
        parameters: {
            query: {
                /**
                 * @description Its absolute path.
                 * @example /srv/photos
                 */
                path: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["UpdatedFolders"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    export_job: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The export's id
                 * @example 5d41402abc4b2a76
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ExportJob"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    cancel_export: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The export's id
                 * @example 5d41402abc4b2a76
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ExportJob"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    decide_faces: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "action": "name",
                 *       "groups": [
                 *         "5d41402abc4b2a76"
                 *       ],
                 *       "name": "Anna"
                 *     }
                 */
                "application/json": components["schemas"]["FaceDecision"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Decided"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    face_groups: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["FaceGroups"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    face_group: {
        parameters: {
            query?: {
                /** @description Number of faces to skip. */
                from?: number;
                /** @description Most faces to return: 200 unless given. */
                limit?: number;
            };
            header?: never;
            path: {
                /**
                 * @description the group's id, percent-encoded
                 * @example person:Anna
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["GroupFaces"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    fields: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Fields"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    define_field: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "Box",
                 *       "type": "number"
                 *     }
                 */
                "application/json": components["schemas"]["FieldBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Defined"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    remove_field: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description the field's name
                 * @example Box
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Defined"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    change_field: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description the field's name
                 * @example Box
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "choices": [
                 *         "Attic",
                 *         "Cellar"
                 *       ],
                 *       "type": "choice"
                 *     }
                 */
                "application/json": components["schemas"]["FieldChange"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Defined"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    file_list: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "jobs": [
                 *         "0123456789abcdef"
                 *       ],
                 *       "list": "left_out"
                 *     }
                 */
                "application/json": components["schemas"]["FileListBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/x-ndjson": string;
                };
            };
            /** @description Written to the file */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    upload: {
        parameters: {
            query?: {
                /**
                 * @description The file's name. It is stored only as text and never used as a path. Folders before it are shown. Needed unless
                 *     the body is a form.
                 * @example 2019/IMG_0001.JPG
                 */
                name?: string;
                /** @description When the file was last modified. Used as the capture time if the file has no better one. */
                modified?: string;
                /**
                 * @description The sender's time zone, for example `Europe/Berlin`, for dates in UTC if nothing tells where the file was taken.
                 *     The device that receives it uses its own by default.
                 */
                zone?: string;
                /**
                 * @description Comma-separated lengths in bytes of the file's sidecars (XMP, or JSON of Google Takeout about it or its
                 *     album), which precede the file in the body. 16 MiB together at most.
                 */
                beside?: string;
                /**
                 * @description Sixteen random hex digits, the same for all files that are uploaded together, so that they are undone
                 *     together.
                 */
                import?: string;
                /** @description It has no effect, because an upload never changes what a link shows. */
                hold?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /** @example the bytes of a file */
                "application/octet-stream": string;
                /**
                 * @example {
                 *       "file": "the bytes of a file"
                 *     }
                 */
                "multipart/form-data": components["schemas"]["UploadForm"];
            };
        };
        responses: {
            /** @description The file is already in the library */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Uploaded"];
                };
            };
            /** @description Stored */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Uploaded"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    source_folders: {
        parameters: {
            query?: {
                /** @description The path of a folder. Without it, those that were imported are listed. */
                path?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SourceFolders"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    list_held: {
        parameters: {
            query?: {
                /** @description From 1 to 1,000. The default is 50. */
                limit?: number;
                /** @description Only the changes of this album that are not shared yet. */
                album?: string;
                /** @description Only the photos that have joined an album, without other captions or versions of shared photos. */
                new?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["HeldChanges"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    answer_held: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "apply": true,
                 *       "ids": [
                 *         "5d41402abc4b2a76"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["HeldAnswer"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["HeldAnswered"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    lock_hidden: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "key": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
                 *     }
                 */
                "application/json": components["schemas"]["HiddenKey"];
            };
        };
        responses: {
            /** @description Locked */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    unlock_hidden: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "password": "four words are enough"
                 *     }
                 */
                "application/json": components["schemas"]["UnlockBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["HiddenKey"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            429: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    highlights: {
        parameters: {
            query?: {
                /** @description A query, which is read as in an edit. */
                q?: string;
                /** @description The name of an album. */
                album?: string;
                /** @description The id of a proposal of Tidy up. */
                proposal?: string;
                /** @description Most highlights, 1 to 500; 40 by default. */
                count?: number;
                /** @description What they are for. */
                purpose?: "memory" | "cover";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SearchResults"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    settings: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["HouseholdBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    change_settings: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "scrub_every": "14d"
                 *     }
                 */
                "application/json": components["schemas"]["HouseholdChange"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["HouseholdChanged"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    replace_root_certificate: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description `/kinfolio-ca.crt` has a new one */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    choose_setting: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "edit": "5d41402abc4b2a76b9719d911017c592-1-7"
                 *     }
                 */
                "application/json": components["schemas"]["SettingChoice"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["HouseholdChanged"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    set_password: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "password": "four words are enough"
                 *     }
                 */
                "application/json": components["schemas"]["NewPassword"];
            };
        };
        responses: {
            /** @description It is set */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    remove_password: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description There is none now */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    show: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RecoveryKeyBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    replace_key: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "recovery_key": "kinfolio-key1…"
                 *     }
                 */
                "application/json": components["schemas"]["SavedKey"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["HouseholdChanged"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    save: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "path": "/media/usb/recovery-key.txt"
                 *     }
                 */
                "application/json": components["schemas"]["RecoveryKeyFile"];
            };
        };
        responses: {
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    next_key: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RecoveryKeyBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    theft_steps: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TheftSteps"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    close_theft: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    import_room: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "paths": [
                 *         "/media/anna/CARD"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["CheckBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ImportRoom"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    list: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Imports"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    start: {
        parameters: {
            query?: {
                /**
                 * @description `yes`: what the request sets is published through the links concerned. `ask`: if an edit puts photos into a
                 *     shared album, nothing changes and the answer is 409 `shown_through_link`. Otherwise the change is made in the
                 *     library, and `/api/v1/held-changes` lists it as not shared yet.
                 */
                share?: "ask" | "yes";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "albums": [
                 *         "Holidays"
                 *       ],
                 *       "paths": [
                 *         "/media/card/DCIM"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["ImportBody"];
            };
        };
        responses: {
            /** @description Begun */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ImportJob"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    give_up: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Imports"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    get: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The import's id
                 * @example 5d41402abc4b2a76
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ImportJob"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    cancel: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The import's id
                 * @example 5d41402abc4b2a76
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ImportJob"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    folders_in_place: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["FoldersInPlace"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    choose_folder: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The id of the folder
                 * @example 5d41402abc4b2a76b9719d911017c592
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "path": "/srv/photos"
                 *     }
                 */
                "application/json": components["schemas"]["FolderChoice"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["FolderChosen"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    free_room: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The id of the folder
                 * @example 5d41402abc4b2a76b9719d911017c592
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["FoldersInPlace"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    get_folder_back: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The id of the folder
                 * @example 5d41402abc4b2a76b9719d911017c592
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "path": "/srv/photos"
                 *     }
                 */
                "application/json": components["schemas"]["FolderDestination"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["FolderComing"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    give_folder_up: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The id of the folder
                 * @example 5d41402abc4b2a76b9719d911017c592
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "deleted": false
                 *     }
                 */
                "application/json": components["schemas"]["FolderGivenUp"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["FoldersInPlace"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    invitations: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["InvitationListed"][];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    invite: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "for_minutes": 15
                 *     }
                 */
                "application/json": components["schemas"]["InvitationBody"];
            };
        };
        responses: {
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["InvitationMade"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    withdraw: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The invitation's id, hex
                 * @example 5d41402abc4b2a76b9719d911017c592
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    let_in: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The invitation's id, hex
                 * @example 5d41402abc4b2a76b9719d911017c592
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "check_words": "river-apple-stone"
                 *     }
                 */
                "application/json": components["schemas"]["LetIn"];
            };
        };
        responses: {
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    status: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LedgerStatus"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    blocks: {
        parameters: {
            query?: {
                /** @description The first height; 0 by default. */
                from?: number;
                /** @description Maximum number of blocks, 1 to 100,000; 100 by default. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BlockBody"][];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    block: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The block's height
                 * @example 0
                 */
                height: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BlockDetail"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    append: {
        parameters: {
            query?: {
                /** @description `pending`: respond as soon as the entry is durable at least on this device. */
                wait?: "committed" | "pending";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /** @example the bytes of a file */
                "application/octet-stream": string;
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EntryBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    proof: {
        parameters: {
            query?: {
                /** @description An edit id, as in its receipt. */
                edit?: string;
                /** @description The height of the edit's block; avoids a search for it. */
                height?: number;
                /**
                 * @description The height of an older tip.
                 * @example 0
                 */
                from?: number;
                /** @description The height of the newer tip; the current tip by default. */
                to?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": unknown;
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    list_links: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Links"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    create_link: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "album": "Holidays",
                 *       "expires": "30d",
                 *       "uploads": true
                 *     }
                 */
                "application/json": components["schemas"]["NewLinkBody"];
            };
        };
        responses: {
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LinkCreated"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    revoke_link: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The link's id
                 * @example 5d41402abc4b2a76
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Defined"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    map: {
        parameters: {
            query: {
                /**
                 * @description `south,west,north,east` in degrees; if west is greater than east, the area crosses the date line.
                 * @example 47,5,55,15
                 */
                bbox: string;
                /**
                 * @description Zoom level as in web maps, 0 to 20.
                 * @example 6
                 */
                zoom: number;
                /** @description `true`: files that belong together count as one. */
                group?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["MapBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    names: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "names": [
                 *         "IMG_0001.JPG"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["NamesBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NamesFound"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    offline_index: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OfflineIndex"];
                };
            };
            /** @description Nothing has changed */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    own_places: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OwnPlaces"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    add_own_place: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "Home",
                 *       "position": [
                 *         53.556,
                 *         9.805
                 *       ],
                 *       "radius_m": 200
                 *     }
                 */
                "application/json": components["schemas"]["OwnPlaceBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    remove_own_place: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description percent-encoded, `/` as `%2F`
                 * @example Home
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    change_own_place: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description percent-encoded, `/` as `%2F`
                 * @example Home
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "Home",
                 *       "position": [
                 *         53.556,
                 *         9.805
                 *       ],
                 *       "radius_m": 200
                 *     }
                 */
                "application/json": components["schemas"]["OwnPlaceBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    people: {
        parameters: {
            query?: {
                /** @description `true`: files that belong together count as one, such as a Live Photo and its video, or a RAW file and its JPEG. */
                group?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["People"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    make_people: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "Holidays"
                 *     }
                 */
                "application/json": components["schemas"]["NewLabel"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    remove_people: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description percent-encoded, `/` as `%2F`
                 * @example Holidays
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    rename_people: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description percent-encoded, `/` as `%2F`
                 * @example Holidays
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "Summer holidays"
                 *     }
                 */
                "application/json": components["schemas"]["LabelChange"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    set_birthday: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description percent-encoded, `/` as `%2F`
                 * @example Holidays
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "birthday": "2015-06-01"
                 *     }
                 */
                "application/json": components["schemas"]["BirthdayChange"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Defined"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    this_phone: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ThisPhone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    known_photos: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "ids": [
                 *         "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["PhotoIds"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["KnownPhotos"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    own_safety: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OwnSafety"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    safe_photos: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "ids": [
                 *         "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["PhotoIds"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SafePhotos"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    own_uploads: {
        parameters: {
            query?: {
                /** @description Number of photos to skip: the value of `next` from the previous page. */
                from?: number;
                /** @description Photos per page; 100 by default. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OwnUploads"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    list_phones: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Phones"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    connect_phone: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "Kitchen tablet"
                 *     }
                 */
                "application/json": components["schemas"]["NewPhone"];
            };
        };
        responses: {
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PhoneConnected"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    allow_phones: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "allowed": false
                 *     }
                 */
                "application/json": components["schemas"]["PhonesChange"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Phones"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    photo_list: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "query": "taken:2019"
                 *     }
                 */
                "application/json": components["schemas"]["ListBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/csv": string;
                };
            };
            /** @description Written to the file */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    record: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PhotoRecord"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    change: {
        parameters: {
            query?: {
                /** @description `true`: files that belong together count as one, such as a Live Photo and its video, or a RAW file and its JPEG. */
                group?: boolean;
                /**
                 * @description `yes`: what the request sets is published through the links concerned. `ask`: if an edit puts photos into a
                 *     shared album, nothing changes and the answer is 409 `shown_through_link`. Otherwise the change is made in the
                 *     library, and `/api/v1/held-changes` lists it as not shared yet.
                 */
                share?: "ask" | "yes";
            };
            header?: {
                /** @description The `ETag` that the record must still have */
                "If-Match"?: string | null;
            };
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "add_tags": [
                 *         "Beach"
                 *       ],
                 *       "rating": 4
                 *     }
                 */
                "application/json": components["schemas"]["ChangeBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PhotoEdited"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            412: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    exported: {
        parameters: {
            query?: {
                /** @description `shown` by default. */
                format?: "shown" | "originals" | "jpeg";
                /** @description With `jpeg`: the longest edge at most, in px; the full size by default. */
                size?: number;
                /** @description With `jpeg`: whether the copies have the position. */
                place?: boolean;
                /** @description With `jpeg`: whether the copies have the names of people. */
                people?: boolean;
                /** @description Has no effect: with `jpeg`, every video gets a new container. */
                clean_videos?: boolean;
            };
            header?: never;
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "*/*": string;
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    face: {
        parameters: {
            query: {
                /**
                 * @description The face's `area`, with commas.
                 * @example 4000,2000,6000,5000
                 */
                area: string;
            };
            header?: never;
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "image/jpeg": string;
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    history: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["History"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    improvement: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ToneBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    motion: {
        parameters: {
            query?: never;
            header?: {
                /** @description One range of bytes */
                Range?: string | null;
            };
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All of it */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "video/mp4": string;
                };
            };
            /** @description The range asked for */
            206: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "video/mp4": string;
                };
            };
            /** @description You have it */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            416: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    original: {
        parameters: {
            query?: never;
            header?: {
                /** @description One range of bytes */
                Range?: string | null;
            };
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All of it */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "*/*": string;
                };
            };
            /** @description The range asked for */
            206: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "*/*": string;
                };
            };
            /** @description You have it */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            416: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    picture: {
        parameters: {
            query?: {
                /** @description The pixels that a screen needs on the longest edge. The picture can have more. By default it has all. */
                size?: number;
                /** @description The value of `adjusted` in the photo's record, or `none`. By default, its current adjustments apply. */
                adjust?: string;
            };
            header?: never;
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "image/jpeg": string;
                };
            };
            /** @description You have it */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    restoration: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ChannelsBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    photo_sharing: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The photo's id
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PhotoSharing"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    sidecar: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/rdf+xml": string;
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    sound: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["VideoSound"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    thumbnail: {
        parameters: {
            query?: {
                /** @description Longest edge in px: 256 (the default) or 1080. */
                size?: number;
                /**
                 * @description The revision of the previews. Browsers keep each address for a year, so the web UI uses a new one after updates
                 *     that draw previews better.
                 */
                revision?: number;
                /**
                 * @description Whether the small picture inside a HEIC file may be sent if the preview is not drawn yet. That is faster, but
                 *     it can show something else. Ask again once the photo has a `thumbhash`.
                 */
                placeholder?: boolean;
                /** @description The value of `adjusted` in the photo's record, or `none`. By default, its current adjustments apply. */
                adjust?: string;
            };
            header?: never;
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "image/jpeg": string;
                };
            };
            /** @description You have it */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    list_versions: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description SHA-256 of any of its versions, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Versions"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    choose_version: {
        parameters: {
            query?: {
                /**
                 * @description `yes`: what the request sets is published through the links concerned. `ask`: if an edit puts photos into a
                 *     shared album, nothing changes and the answer is 409 `shown_through_link`. Otherwise the change is made in the
                 *     library, and `/api/v1/held-changes` lists it as not shared yet.
                 */
                share?: "ask" | "yes";
            };
            header?: never;
            path: {
                /**
                 * @description SHA-256 of the version, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "choice": "use"
                 *     }
                 */
                "application/json": components["schemas"]["VersionChosen"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    video: {
        parameters: {
            query?: never;
            header?: {
                /** @description One range of bytes */
                Range?: string | null;
            };
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All of it */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "video/mp4": string;
                };
            };
            /** @description The range asked for */
            206: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "video/mp4": string;
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            416: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    prepare: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description SHA-256 of the original, hex
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Prepared"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    place_offers: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PlaceOffers"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    place_reviews: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PlaceReviews"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    place_tree: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PlaceTree"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    places: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Places"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    continue_anyway: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "metered": true
                 *     }
                 */
                "application/json": components["schemas"]["ContinueAnyway"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PowerBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    purge: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "ids": [
                 *         "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["PurgeBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    foresee_purge: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "ids": [
                 *         "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["PurgeBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PurgeForeseen"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    recently_added: {
        parameters: {
            query?: {
                /** @description Number of photos to skip: the value of `next` from the previous page. */
                from?: number;
                /** @description Photos per page; 100 by default. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RecentlyAdded"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    recognition_status: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RecognitionStatus"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    switch_recognition: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "text": true
                 *     }
                 */
                "application/json": components["schemas"]["RecognitionChange"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Defined"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    download_models: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RecognitionStatus"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    stop_model_download: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RecognitionStatus"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    redo: {
        parameters: {
            query?: {
                /**
                 * @description The `action` from an earlier answer of this device. The request is then about exactly that action, whatever
                 *     other callers have done since.
                 */
                action?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["UndoDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    rotate: {
        parameters: {
            query?: {
                /**
                 * @description `yes`: what the request sets is published through the links concerned. `ask`: if an edit puts photos into a
                 *     shared album, nothing changes and the answer is 409 `shown_through_link`. Otherwise the change is made in the
                 *     library, and `/api/v1/held-changes` lists it as not shared yet.
                 */
                share?: "ask" | "yes";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "degrees": 90,
                 *       "query": "taken:1965"
                 *     }
                 */
                "application/json": components["schemas"]["RotateBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    search: {
        parameters: {
            query?: {
                /** @description The query; an empty one finds every photo that is not in the trash. */
                q?: string;
                /** @description Photos per page, 1 to 20,000; 100 by default. */
                limit?: number;
                /** @description The value of `next` from the previous page. */
                cursor?: string;
                /**
                 * @description `newest`, `oldest` or `relevance`. The default is relevance for queries with words, and newest first for
                 *     others.
                 */
                sort?: "newest" | "oldest" | "relevance";
                /**
                 * @description `true`: files that belong together are one result, such as a Live Photo and its video, or a RAW file and its
                 *     JPEG.
                 */
                group?: boolean;
                /**
                 * @description `false`: the query means what it means in an edit, an export, a purge or a smart album. Names must match as a
                 *     whole and as they were typed, and typos and suggested people do not count.
                 */
                forms?: boolean;
                /**
                 * @description `true`: in place of the matches, the further photos that a model takes for what the query describes, the best
                 *     first.
                 */
                guesses?: boolean;
                /**
                 * @description `false`: archived photos are only counted, unless the query has `is:archived`. In a query that edits or exports,
                 *     `match:unarchived` leaves out the same.
                 */
                archived?: boolean;
                /**
                 * @description The time zone of the person who searches, such as `Europe/Berlin` or `+02:00`. It decides which days `today`
                 *     and `added:` mean. By default it is the device's zone.
                 */
                zone?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SearchResults"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    searches: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Searches"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    save_search: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "Holidays",
                 *       "query": "tag:Beach rating:>3"
                 *     }
                 */
                "application/json": components["schemas"]["SavedSearch"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Defined"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    forget_search: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description the search's name, percent-encoded
                 * @example Holidays
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Defined"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    senders: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Senders"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    session: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SessionState"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    begin: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "password": "four words are enough"
                 *     }
                 */
                "application/json": components["schemas"]["SessionBody"];
            };
        };
        responses: {
            /** @description Signed in */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            429: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    sign_out: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Signed out */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    new_code: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "address": "https://192.168.1.5:8787"
                 *     }
                 */
                "application/json": components["schemas"]["NewSignInCode"];
            };
        };
        responses: {
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignInCode"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    sign_out_all: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All are signed out */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    shift: {
        parameters: {
            query?: {
                /**
                 * @description `yes`: what the request sets is published through the links concerned. `ask`: if an edit puts photos into a
                 *     shared album, nothing changes and the answer is 409 `shown_through_link`. Otherwise the change is made in the
                 *     library, and `/api/v1/held-changes` lists it as not shared yet.
                 */
                share?: "ask" | "yes";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "query": "camera:nikon taken:2019-07",
                 *       "seconds": -3600
                 *     }
                 */
                "application/json": components["schemas"]["ShiftBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    street_server: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["StreetServer"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    change_street_server: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "agreed": false
                 *     }
                 */
                "application/json": components["schemas"]["StreetServerChange"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["StreetServer"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    served_tile: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description As in web maps
                 * @example 6
                 */
                zoom: number;
                /**
                 * @description From the west
                 * @example 22
                 */
                x: number;
                /**
                 * @description From the north
                 * @example 22
                 */
                y: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/vnd.mapbox-vector-tile": string;
                };
            };
            /** @description The map has no tile there */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    street_maps: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["StreetMaps"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    add_street_map: {
        parameters: {
            query?: {
                /** @description A file on this machine to copy instead of the body. Only for the app's window and the socket `api.sock`. */
                path?: string;
            };
            header?: never;
            path: {
                /**
                 * @description Ends with `.pmtiles`
                 * @example florence.pmtiles
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /** @example the bytes of a file */
                "application/octet-stream": string;
            };
        };
        responses: {
            /** @description Added */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    remove_street_map: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description Ends with `.pmtiles`
                 * @example florence.pmtiles
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It is not there any more */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    street_tile: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description Ends with `.pmtiles`
                 * @example florence.pmtiles
                 */
                name: string;
                /**
                 * @description As in web maps
                 * @example 6
                 */
                zoom: number;
                /**
                 * @description From the west
                 * @example 22
                 */
                x: number;
                /**
                 * @description From the north
                 * @example 22
                 */
                y: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/vnd.mapbox-vector-tile": string;
                };
            };
            /** @description The map has no tile there */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    suggestions: {
        parameters: {
            query: {
                /**
                 * @description The start of a word.
                 * @example hol
                 */
                q: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Suggestions"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    tags: {
        parameters: {
            query?: {
                /** @description `true`: files that belong together count as one, such as a Live Photo and its video, or a RAW file and its JPEG. */
                group?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Tags"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    make_tags: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "Holidays"
                 *     }
                 */
                "application/json": components["schemas"]["NewLabel"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    remove_tags: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description percent-encoded, `/` as `%2F`
                 * @example Holidays
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    rename_tags: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description percent-encoded, `/` as `%2F`
                 * @example Holidays
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "Summer holidays"
                 *     }
                 */
                "application/json": components["schemas"]["LabelChange"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    claimed: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Tasks"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    proposals: {
        parameters: {
            query?: {
                /** @description Only this card. */
                card?: components["schemas"]["CardName"];
                /** @description Only the proposal with this id. */
                proposal?: string;
                /** @description Most proposals of each card; 50 by default. */
                limit?: number;
                /** @description Most photos of each proposal; 6 by default. */
                photos?: number;
                /** @description `false`: the card `stacks`, which takes longest, is left out. */
                stacks?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TidyCards"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    answer_proposals: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "answer": "accept",
                 *       "card": "trips"
                 *     }
                 */
                "application/json": components["schemas"]["TidyBody"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EditsDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    corrected_trip: {
        parameters: {
            query: {
                /**
                 * @description The ids of proposals of the card `trips`, separated by commas.
                 * @example 5d41402abc4b2a76
                 */
                proposals: string;
                /** @description The first day, such as `2024-07-03`. */
                first_day?: string;
                /** @description The last day. */
                last_day?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ProposalBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            /** @description The proposals have changed since they were listed: `proposals_changed` */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    months: {
        parameters: {
            query?: {
                /** @description `true`: files that belong together count as one, such as a Live Photo and its video, or a RAW file and its JPEG. */
                group?: boolean;
                /** @description `true`: undated photos, and files that are no photos or videos, are counted apart from the months. */
                dated?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Timeline"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    undated: {
        parameters: {
            query?: {
                /** @description Number of photos to skip, starting with the newest. */
                from?: number;
                /** @description Maximum number of photos; all by default. */
                limit?: number;
                /** @description `true`: files that belong together are one row, such as a Live Photo and its video, or a RAW file and its JPEG. */
                group?: boolean;
                /** @description `true`: a month leaves out undated photos, and files that are no photos or videos. */
                dated?: boolean;
                /**
                 * @description Has no effect: the photos of each day are always in the order in which they were taken, also if their clocks
                 *     were in different time zones.
                 */
                by_instant?: boolean;
                /** @description `true`: `burst` names a stack, which has the similar shots that one camera took within half a minute. */
                stacks?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Month"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    month: {
        parameters: {
            query?: {
                /** @description Number of photos to skip, starting with the newest. */
                from?: number;
                /** @description Maximum number of photos; all by default. */
                limit?: number;
                /** @description `true`: files that belong together are one row, such as a Live Photo and its video, or a RAW file and its JPEG. */
                group?: boolean;
                /** @description `true`: a month leaves out undated photos, and files that are no photos or videos. */
                dated?: boolean;
                /**
                 * @description Has no effect: the photos of each day are always in the order in which they were taken, also if their clocks
                 *     were in different time zones.
                 */
                by_instant?: boolean;
                /** @description `true`: `burst` names a stack, which has the similar shots that one camera took within half a minute. */
                stacks?: boolean;
            };
            header?: never;
            path: {
                /**
                 * @description yyyy-mm
                 * @example 2019-07
                 */
                month: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Month"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    days: {
        parameters: {
            query?: {
                /** @description Number of photos to skip, starting with the newest. */
                from?: number;
                /** @description Maximum number of photos; all by default. */
                limit?: number;
                /** @description `true`: files that belong together are one row, such as a Live Photo and its video, or a RAW file and its JPEG. */
                group?: boolean;
                /** @description `true`: a month leaves out undated photos, and files that are no photos or videos. */
                dated?: boolean;
                /**
                 * @description Has no effect: the photos of each day are always in the order in which they were taken, also if their clocks
                 *     were in different time zones.
                 */
                by_instant?: boolean;
                /** @description `true`: `burst` names a stack, which has the similar shots that one camera took within half a minute. */
                stacks?: boolean;
            };
            header?: never;
            path: {
                /**
                 * @description yyyy-mm
                 * @example 2019-07
                 */
                month: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["MonthDays"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    list_tokens: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Tokens"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    create_token: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "expires": "90d",
                 *       "name": "Photo frame",
                 *       "scope": "read"
                 *     }
                 */
                "application/json": components["schemas"]["NewToken"];
            };
        };
        responses: {
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TokenCreated"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    revoke_token: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The token's name, percent-encoded
                 * @example Photo frame
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Defined"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    change_transfers: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "upload_limit": 1250000
                 *     }
                 */
                "application/json": components["schemas"]["TransfersChange"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TransfersBody"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    tv_status: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TvStatus"];
                };
            };
            400: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    tv_code: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TvStatus"];
                };
            };
            400: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    tv_shows: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TvShows"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    play_on_tv: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "album": "Holidays",
                 *       "code": "481 207"
                 *     }
                 */
                "application/json": components["schemas"]["NewTvShow"];
            };
        };
        responses: {
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TvShow"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            429: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    stop_tv: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The show's id
                 * @example 5d41402abc4b2a76
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It has ended */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    tv_photo: {
        parameters: {
            query?: never;
            header?: {
                /** @description One range of bytes */
                Range?: string | null;
            };
            path: {
                /**
                 * @description The photo's id
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All of it */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "*/*": string;
                };
            };
            /** @description The range asked for */
            206: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "*/*": string;
                };
            };
            /** @description You have it */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            416: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    foresee: {
        parameters: {
            query?: {
                /**
                 * @description The `action` from an earlier answer of this device. The request is then about exactly that action, whatever
                 *     other callers have done since.
                 */
                action?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["UndoForeseen"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    undo: {
        parameters: {
            query?: {
                /**
                 * @description The `action` from an earlier answer of this device. The request is then about exactly that action, whatever
                 *     other callers have done since.
                 */
                action?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["UndoDone"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    upload_counts: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "ids": [
                 *         "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["UploadedIds"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["UploadCounts"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    upload_details: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "file": "the bytes of a file"
                 *     }
                 */
                "multipart/form-data": components["schemas"]["UploadForm"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["UploadDetails"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    plan_uploads: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "paths": [
                 *         "2019/IMG_0001.JPG",
                 *         "2019/IMG_0001.JPG.xmp"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["UploadPaths"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["UploadPlan"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    create_upload: {
        parameters: {
            query?: never;
            header: {
                /**
                 * @description `1.0.0`
                 * @example 1.0.0
                 */
                "Tus-Resumable": string;
                /**
                 * @description The size of the file in bytes
                 * @example 2400000
                 */
                "Upload-Length": number;
                /** @description `filename` (or `name`), `modified`, `zone` and `import` as for `POST /files`, in base64 */
                "Upload-Metadata"?: string | null;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description `Location` names the upload */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            412: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    upload_options: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description See `Tus-Version`, `Tus-Extension` and `Tus-Max-Size` */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    upload_progress: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The upload's id
                 * @example 5d41402abc4b2a76b9719d911017c592
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["UploadProgress"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    override_upload: {
        parameters: {
            query?: never;
            header: {
                /**
                 * @description `PATCH` or `DELETE`
                 * @example DELETE
                 */
                "X-HTTP-Method-Override": string;
            };
            path: {
                /**
                 * @description The upload's id
                 * @example 5d41402abc4b2a76b9719d911017c592
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description As for that method */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            412: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    cancel_upload: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The upload's id
                 * @example 5d41402abc4b2a76b9719d911017c592
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Its bytes are deleted */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    continue_upload: {
        parameters: {
            query?: never;
            header: {
                /**
                 * @description `1.0.0`
                 * @example 1.0.0
                 */
                "Tus-Resumable": string;
                /**
                 * @description Where the bytes belong in the file
                 * @example 0
                 */
                "Upload-Offset": number;
            };
            path: {
                /**
                 * @description The upload's id
                 * @example 5d41402abc4b2a76b9719d911017c592
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /** @example the bytes of a file */
                "application/offset+octet-stream": string;
            };
        };
        responses: {
            /** @description The bytes up to `Upload-Offset` are safe */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            412: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    begin_visit: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "secret": "5d41402abc4b2a76b9719d911017c592"
                 *     }
                 */
                "application/json": components["schemas"]["NewVisit"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["VisitBody"];
                };
            };
            400: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            429: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    shared_download: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The link's id
                 * @example 5d41402abc4b2a76
                 */
                link: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/zip": string;
                };
            };
            400: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    guest_upload: {
        parameters: {
            query: {
                /**
                 * @description The file's name.
                 * @example IMG_0001.JPG
                 */
                name: string;
            };
            header?: never;
            path: {
                /**
                 * @description The link's id
                 * @example 5d41402abc4b2a76
                 */
                link: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /** @example the bytes of a file */
                "application/octet-stream": string;
            };
        };
        responses: {
            /** @description The household has it */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    shared_photos: {
        parameters: {
            query?: {
                /** @description Number of photos to skip: the value of `next` from the previous page. */
                from?: number;
                /** @description Photos per page; 100 by default. */
                limit?: number;
            };
            header?: never;
            path: {
                /**
                 * @description The link's id
                 * @example 5d41402abc4b2a76
                 */
                link: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SharedPage"];
                };
            };
            400: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    shared_photo: {
        parameters: {
            query: {
                /**
                 * @description Which one.
                 * @example small
                 */
                version: "small" | "large" | "screen" | "download";
            };
            header?: {
                /** @description One range of bytes */
                Range?: string | null;
            };
            path: {
                /**
                 * @description The link's id
                 * @example 5d41402abc4b2a76
                 */
                link: string;
                /**
                 * @description The photo's id
                 * @example 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                 */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All of it */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "*/*": string;
                };
            };
            /** @description The range asked for */
            206: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "*/*": string;
                };
            };
            /** @description You have it */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            416: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    watched_folders: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WatchedFolders"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    watch: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "albums": [
                 *         "Scans"
                 *       ],
                 *       "path": "/srv/photos"
                 *     }
                 */
                "application/json": components["schemas"]["NewWatched"];
            };
        };
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WatchedFolders"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    unwatch: {
        parameters: {
            query: {
                /**
                 * @description Its absolute path.
                 * @example /srv/photos
                 */
                path: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WatchedFolders"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    list_webhooks: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Webhooks"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    create_webhook: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "home-assistant",
                 *       "url": "http://localhost:8123/api/webhook/photos"
                 *     }
                 */
                "application/json": components["schemas"]["NewWebhook"];
            };
        };
        responses: {
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WebhookCreated"];
                };
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            413: components["responses"]["Problem"];
            415: components["responses"]["Problem"];
            422: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    remove_webhook: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The webhook's name
                 * @example home-assistant
                 */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It is no longer called */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Problem"];
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            404: components["responses"]["Problem"];
            409: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            507: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    healthz: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Health"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    root_certificate: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/x-x509-ca-cert": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    metrics: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": string;
                };
            };
            401: components["responses"]["Problem"];
            403: components["responses"]["Problem"];
            500: components["responses"]["Problem"];
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
    readyz: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Health"];
                };
            };
            503: components["responses"]["Problem"];
            default: components["responses"]["Problem"];
        };
    };
}
