//! The manual as the server shows it: the README and the pages of `docs/`, with their pictures. They load
//! nothing from other servers.

use axum::Router;
use axum::http::header;
use axum::response::{Html, IntoResponse, Response};
use axum::routing::get;
use include_dir::{Dir, include_dir};
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html};

use crate::http::error::ApiError;
use crate::http::extract::Path;
use crate::http::state::AppState;

static DOCS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/docs");
const README: &str = include_str!("../../../README.md");

pub fn router() -> Router<AppState> {
    Router::new().route("/docs/{*page}", get(show))
}

async fn show(Path(page): Path<String>) -> Result<Response, ApiError> {
    if let Some((media_type, bytes)) = picture(&page) {
        return Ok(([(header::CONTENT_TYPE, media_type)], bytes).into_response());
    }
    let page = page.strip_suffix(".md").unwrap_or(&page);
    let text = text(page).ok_or_else(|| ApiError::not_found("page of the manual", page))?;
    let title = text.lines().next().unwrap_or_default().trim_start_matches("# ");
    Ok(render(title, page, text).into_response())
}

/// The media type and the bytes of a picture, by its path in `docs/`.
fn picture(path: &str) -> Option<(&'static str, &'static [u8])> {
    let media_type = match path.rsplit_once('.')?.1 {
        "png" => "image/png",
        "svg" => "image/svg+xml",
        _ => return None,
    };
    Some((media_type, DOCS.get_file(path)?.contents()))
}

/// The Markdown of a page, by its path in `docs/` without the ending.
fn text(page: &str) -> Option<&'static str> {
    if page == "README" {
        Some(README)
    } else {
        DOCS.get_file(format!("{page}.md"))?.contents_utf8()
    }
}

/// Renders a page as HTML. Relative links are rewritten to served URLs, or become plain text if
/// their target is not served.
pub fn render(title: &str, page: &str, markdown: &str) -> Html<String> {
    let mut events: Vec<Event<'_>> = Parser::new_ext(markdown, Options::ENABLE_TABLES).collect();
    let mut in_dead_link = false;
    events.retain_mut(|event| match event {
        Event::Start(Tag::Link { dest_url, .. }) => {
            let target = served(page, dest_url);
            in_dead_link = target.is_none();
            if let Some(target) = target {
                *dest_url = target.into();
            }
            !in_dead_link
        }
        Event::Start(Tag::Image { dest_url, .. }) => {
            if let Some(target) = served(page, dest_url) {
                *dest_url = target.into();
            }
            true
        }
        Event::End(TagEnd::Link) => !std::mem::take(&mut in_dead_link),
        _ => true,
    });
    name_headings(&mut events);
    let mut body = String::new();
    html::push_html(&mut body, events.into_iter());
    let mut escaped = String::new();
    html::push_html(&mut escaped, std::iter::once(Event::Text(title.into())));
    Html(format!(include_str!("../page.html"), title = escaped, body = body))
}

/// Gives each heading the anchor that links to it expect.
fn name_headings(events: &mut [Event<'_>]) {
    let mut heading = None;
    let mut words = String::new();
    for at in 0..events.len() {
        match &events[at] {
            Event::Start(Tag::Heading { .. }) => heading = Some(at),
            Event::Text(text) | Event::Code(text) if heading.is_some() => words.push_str(text),
            Event::End(TagEnd::Heading(_)) => {
                let words = std::mem::take(&mut words).to_lowercase().replace(' ', "-");
                let anchor: String = words
                    .chars()
                    .filter(|c| c.is_alphanumeric() || matches!(c, '-' | '_'))
                    .collect();
                if let Some(Event::Start(Tag::Heading { id, .. })) =
                    heading.take().and_then(|start| events.get_mut(start))
                {
                    *id = Some(anchor.into());
                }
            }
            _ => {}
        }
    }
}

/// The URL at which a link's target is served, if any.
fn served(page: &str, link: &str) -> Option<String> {
    if link.contains("://") || link.starts_with(['#', '/']) {
        return Some(link.to_owned());
    }
    let (file, heading) = link.find('#').map_or((link, ""), |at| link.split_at(at));
    let from = if page == "README" { String::new() } else { format!("docs/{page}") };
    let mut path: Vec<&str> = from.split('/').collect();
    path.pop();
    for part in file.split('/') {
        match part {
            ".." => _ = path.pop(),
            part => path.push(part),
        }
    }
    let path = path.join("/");
    if path == "openapi/reeve.json" {
        return Some("/openapi.json".to_owned());
    }
    if path.strip_prefix("docs/").and_then(picture).is_some() {
        return Some(format!("/{path}"));
    }
    let page = path.strip_suffix(".md")?;
    let page = page.strip_prefix("docs/").unwrap_or(page);
    text(page).map(|_| format!("/docs/{page}{heading}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_lead_to_what_the_server_has() {
        let at = |page, link| served(page, link);
        let some = |path: &str| Some(path.to_owned());
        assert_eq!(at("README", "docs/access.md#tokens"), some("/docs/access#tokens"));
        assert_eq!(at("access", "api.md"), some("/docs/api"));
        assert_eq!(at("access", "errors/refused.md"), some("/docs/errors/refused"));
        assert_eq!(at("internals/README", "../access.md"), some("/docs/access"));
        assert_eq!(at("internals/adr/README", "../glossary.md"), some("/docs/internals/glossary"));
        assert_eq!(at("api", "../openapi/reeve.json"), some("/openapi.json"));
        assert_eq!(at("access", "/errors/refused"), some("/errors/refused"));
        assert_eq!(at("internals/README", "../../ARCHITECTURE.md"), None);
        assert_eq!(at("README", "LICENSE"), None);
    }

    #[test]
    fn headings_have_anchors_and_titles_are_text() {
        let Html(page) =
            render("<b>", "access", "## Who may `GET` what?\n\n[no](LICENSE) [yes](api.md)");
        assert!(page.contains("<h2 id=\"who-may-get-what\">"), "{page}");
        assert!(page.contains("<title>&lt;b&gt; · Reeve</title>"), "{page}");
        assert!(page.contains("no <a href=\"/docs/api\">yes</a>"), "{page}");
    }
}
