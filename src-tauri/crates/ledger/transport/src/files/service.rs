//! The server for files.

use std::sync::Arc;

use futures_util::stream::BoxStream;
use futures_util::{StreamExt, TryStreamExt, stream};
use tonic::service::Routes;
use tonic::{Request, Response, Status};

use super::connections::FileConnections;
use super::{FileRefused, Files, INSPECTED_MAX, OpenedFile};
use crate::convert::files as convert;
use crate::proto;
use crate::proto::files_server::FilesServer;
use crate::traffic::Traffic;

/// Maximum size of a request in bytes.
const REQUEST_BYTES_MAX: usize = 4096;

/// Files up to this size wait for the upload limit only in the background. Revocations are among them.
const UNLIMITED_BYTES_MAX: u64 = 64 << 10;

/// The calls of one connection. `admit` fails unless the peer is a member now.
pub(crate) fn routes(
    of: &FileConnections,
    admit: impl Fn() -> Result<(), Status> + Send + Sync + 'static,
) -> Routes {
    let service = FilesService {
        files: of.options.files.clone(),
        traffic: of.traffic.clone(),
        admit: Arc::new(admit),
    };
    Routes::new(FilesServer::new(service).max_decoding_message_size(REQUEST_BYTES_MAX)).prepare()
}

#[derive(Clone)]
struct FilesService {
    files: Arc<dyn Files>,
    traffic: Traffic,
    admit: Arc<dyn Fn() -> Result<(), Status> + Send + Sync>,
}

type Replies<T> = BoxStream<'static, Result<T, Status>>;

impl FilesService {
    fn check(&self, is_background: bool) -> Result<(), Status> {
        (self.admit)()?;
        if is_background && self.traffic.state().paused {
            Err(Status::failed_precondition("copying is paused"))
        } else {
            Ok(())
        }
    }

    /// Checks again before each reply, so that a removal or a pause also ends the calls that have begun.
    fn respond<T: 'static>(
        &self,
        is_background: bool,
        replies: Replies<T>,
    ) -> Response<Replies<T>> {
        let service = self.clone();
        Response::new(
            replies
                .map(move |reply| service.check(is_background).and(reply))
                .boxed(),
        )
    }
}

#[tonic::async_trait]
impl proto::files_server::Files for FilesService {
    type FetchStream = Replies<proto::FetchReply>;
    type InspectStream = Replies<proto::InspectReply>;

    async fn inspect(
        &self,
        request: Request<proto::InspectRequest>,
    ) -> Result<Response<Self::InspectStream>, Status> {
        self.check(false)?;
        let ids = convert::to_inspect(&request.into_inner());
        let ids = ids.map_err(|error| Status::invalid_argument(error.to_string()))?;
        if ids.len() > INSPECTED_MAX {
            let text = format!("{} files at a time are too many", ids.len());
            return Err(Status::invalid_argument(text));
        }
        let found = self.files.inspect(ids);
        let found = found.map(|found| Ok(convert::inspection(found)));
        Ok(self.respond(false, found.boxed()))
    }

    async fn fetch(
        &self,
        request: Request<proto::FetchRequest>,
    ) -> Result<Response<Self::FetchStream>, Status> {
        let request = request.into_inner();
        self.check(request.background)?;
        let offset = request.offset;
        let file =
            convert::file(&request).map_err(|error| Status::invalid_argument(error.to_string()))?;
        let opened = self.files.open(file, offset).await;
        let OpenedFile { size, pieces } = opened.map_err(|refused| match refused {
            FileRefused::NotHere => Status::not_found(refused.to_string()),
            FileRefused::Unreadable(_) => Status::data_loss(refused.to_string()),
        })?;
        let first = proto::FetchReply {
            size,
            ..proto::FetchReply::default()
        };
        let is_limited = request.background || size > UNLIMITED_BYTES_MAX;
        let pieces = if is_limited {
            self.traffic.upload(pieces)
        } else {
            pieces
        };
        let pieces = pieces.map_ok(|data| proto::FetchReply { size: 0, data });
        let pieces = pieces.map_err(|error| Status::data_loss(error.to_string()));
        Ok(self.respond(
            request.background,
            stream::once(async { Ok(first) }).chain(pieces).boxed(),
        ))
    }
}
