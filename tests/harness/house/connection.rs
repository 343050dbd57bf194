//! A test's connections to simulated processes. The processes run while the test waits to read or write.

use std::io::{self, IoSlice, Read, Write};
use std::task::{Context, Poll, Waker};

use kinfolio_environment::net::memory::{Address, Stream};
use tokio::io::ReadBuf;
use ureq::unversioned::transport::{
    Buffers, ConnectionDetails, Connector, LazyBuffers, NextTimeout, Transport,
};

use super::simulation;

/// The test's end of a connection.
#[derive(Debug)]
pub(crate) struct Connection(Stream);

/// Makes ureq's connections.
#[derive(Debug)]
pub(crate) struct InMemory;

#[derive(Debug)]
pub(crate) struct Buffered {
    connection: Connection,
    buffers: LazyBuffers,
}

impl Connection {
    pub(crate) fn to(address: &Address) -> io::Result<Self> {
        simulation::with(|simulation| simulation.network().connect(address)).map(Self)
    }
}

fn play_until<T>(what: &str, mut poll: impl FnMut(&mut Context<'_>) -> Poll<T>) -> T {
    let mut context = Context::from_waker(Waker::noop());
    simulation::with(|simulation| {
        simulation.play_until(what, |_| match poll(&mut context) {
            Poll::Ready(result) => Some(result),
            Poll::Pending => None,
        })
    })
}

impl Read for Connection {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let mut buffer = ReadBuf::new(buffer);
        play_until("the device answers", |context| {
            self.0.poll_read(context, &mut buffer)
        });
        Ok(buffer.filled().len())
    }
}

impl Write for Connection {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        play_until("the device takes the request", |context| {
            self.0.poll_write(context, &[IoSlice::new(bytes)])
        })
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Connector for InMemory {
    type Out = Buffered;

    fn connect(
        &self,
        details: &ConnectionDetails<'_>,
        _: Option<()>,
    ) -> Result<Option<Buffered>, ureq::Error> {
        let config = details.config;
        Ok(Some(Buffered {
            connection: Connection::to(&Address::Port(details.addrs[0]))?,
            buffers: LazyBuffers::new(config.input_buffer_size(), config.output_buffer_size()),
        }))
    }
}

impl Transport for Buffered {
    fn buffers(&mut self) -> &mut dyn Buffers {
        &mut self.buffers
    }

    fn transmit_output(&mut self, amount: usize, _: NextTimeout) -> Result<(), ureq::Error> {
        Ok(self
            .connection
            .write_all(&self.buffers.output()[..amount])?)
    }

    fn await_input(&mut self, _: NextTimeout) -> Result<bool, ureq::Error> {
        let amount = self.connection.read(self.buffers.input_append_buf())?;
        self.buffers.input_appended(amount);
        Ok(amount > 0)
    }

    /// Between two answers, only the end of the connection can be read.
    fn is_open(&mut self) -> bool {
        let mut context = Context::from_waker(Waker::noop());
        let mut byte = [0];
        let read = self
            .connection
            .0
            .poll_read(&mut context, &mut ReadBuf::new(&mut byte));
        read.is_pending()
    }
}
