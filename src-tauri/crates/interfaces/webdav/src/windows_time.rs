//! Windows Explorer sends the time of a file after its bytes, as a property. `dav-server` confirms that and drops it.

use std::time::SystemTime;

use jiff::fmt::rfc2822::DateTimeParser;
use xml::reader::{EventReader, XmlEvent};

/// The time that the body of a `PROPPATCH` sets.
pub(super) fn read(body: &[u8]) -> Option<SystemTime> {
    let mut events = EventReader::new(body).into_iter().map_while(Result::ok);
    events.find(|event| {
        matches!(event, XmlEvent::StartElement { name, .. }
            if name.local_name == "Win32LastModifiedTime"
                && name.namespace.as_deref() == Some("urn:schemas-microsoft-com:"))
    })?;
    let XmlEvent::Characters(text) = events.next()? else {
        return None;
    };
    let time = DateTimeParser::new().parse_timestamp(text.trim());
    time.ok().map(Into::into)
}
