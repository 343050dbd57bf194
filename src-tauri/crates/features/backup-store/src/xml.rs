//! Extracts the few values from a cloud's XML listings that `object_store` leaves out: storage classes and unfinished
//! uploads. This is a text search and no parser. It is enough because these elements have no attributes.

/// The raw contents of all elements with this name, in order.
pub(crate) fn elements<'a>(xml: &'a str, name: &str) -> impl Iterator<Item = &'a str> + use<'a> {
    let opening = format!("<{name}>");
    let closing = format!("</{name}>");
    let mut rest = xml;
    std::iter::from_fn(move || {
        let (_, inside) = rest.split_once(&opening)?;
        let (content, after) = inside.split_once(&closing)?;
        rest = after;
        Some(content)
    })
}

/// The unescaped text of the first element with this name.
pub(crate) fn text(xml: &str, name: &str) -> Option<String> {
    // `&amp;` must come last, or `&amp;lt;` would be unescaped twice.
    const ESCAPES: [(&str, &str); 7] = [
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&quot;", "\""),
        ("&#34;", "\""),
        ("&apos;", "'"),
        ("&#39;", "'"),
        ("&amp;", "&"),
    ];
    let text = elements(xml, name).next()?.to_owned();
    let unescape = |text: String, (escape, character)| text.replace(escape, character);
    Some(ESCAPES.into_iter().fold(text, unescape))
}
