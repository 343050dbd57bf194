//! The first start of a server whose admin uses a browser.

use std::path::{Path, PathBuf};
use std::pin::Pin;
use std::sync::Arc;

use kinfolio_environment::net::TcpListener;
use kinfolio_http::welcome::{Host, Welcome};
use kinfolio_http_server::serve;
use kinfolio_library::layout::Layout;
use kinfolio_library::{LibraryError, Token};
use tokio_util::sync::CancellationToken;

use super::api::{ApiArgs, announce, listen};
use crate::failure::{Failure, Result};
use crate::output::print_error;

struct Server {
    token_file: PathBuf,
    made: CancellationToken,
}

impl Host for Server {
    fn made(
        &self,
    ) -> Pin<Box<dyn Future<Output = Result<Option<Token>, LibraryError>> + Send + '_>> {
        self.made.cancel();
        Box::pin(async { Token::read(&self.token_file).map(Some) })
    }
}

/// Serves the welcome page until it has made a library, unless `root` is one. Returns its port, on which the next
/// requests of the page wait for the library.
pub(super) async fn offer(root: &Path, args: &ApiArgs) -> Result<Option<TcpListener>> {
    let layout = Layout::new(root);
    match layout.expect_library() {
        Err(LibraryError::NotALibrary { .. } | LibraryError::RestoreUnfinished { .. }) => {}
        other => return Ok(other.map(|()| None)?),
    }
    let tls = args.own_tls()?;
    let listener = listen(args.api).await?;
    let address = listener.local_addr().map_err(Failure::Runtime)?;
    let (listener, kept) = listener.duplicate().map_err(Failure::Runtime)?;
    let (code, told) = match &args.web_token_file {
        Some(path) => (
            Token::read(path)?,
            format!("the token in {}", path.display()),
        ),
        None => {
            let code = Token::temporary();
            let told = format!("this access code: {}", code.secret());
            (code, told)
        }
    };
    let scheme = if tls.is_some() { "https" } else { "http" };
    print_error(&format!(
        "This folder has no library yet. Open {scheme}://{address}/ in a browser, and enter {told}"
    ));
    announce(&format!("welcome api={address}"))?;
    let server = Server {
        token_file: args
            .web_token_file
            .clone()
            .unwrap_or_else(|| layout.token()),
        made: CancellationToken::new(),
    };
    let made = server.made.clone();
    let proxies = args.trusted_proxy.clone();
    let router = Welcome::new(root.to_owned()).for_browser(Arc::new(server), code, proxies);
    serve::on_network(listener, tls, router, made).await;
    Ok(Some(kept))
}
