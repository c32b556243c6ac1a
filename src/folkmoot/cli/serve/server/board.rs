//! The latest message on each topic. A page that connects gets all of them, and a slow one skips
//! those that were superseded.

use serde_json::{Value, json};
use std::collections::BTreeMap;
use tokio::sync::watch;

/// By topic, the number of its latest message and that message as a line of JSON.
type Messages = BTreeMap<&'static str, (u64, String)>;

#[derive(Clone, Default)]
pub(crate) struct Board(watch::Sender<Messages>);

impl Board {
    pub(crate) fn publish(&self, topic: &'static str, data: &Value) {
        let fields = format!("\"topic\":{},\"data\":{data}", json!(topic));
        self.0.send_modify(|messages| {
            let number = latest(messages) + 1;
            messages.insert(topic, (number, format!("{{{fields},\"number\":{number}}}\n")));
        });
    }

    pub(crate) fn subscribe(&self) -> Reader {
        let mut receiver = self.0.subscribe();
        receiver.mark_changed();
        Reader { receiver, seen: 0 }
    }
}

pub(crate) struct Reader {
    receiver: watch::Receiver<Messages>,
    seen: u64,
}

impl Reader {
    /// Waits for messages, and returns them in the order of publication.
    pub(crate) async fn next(&mut self) -> Option<String> {
        self.receiver.changed().await.ok()?;
        let messages = self.receiver.borrow_and_update();
        let mut new: Vec<&(u64, String)> =
            messages.values().filter(|(number, _)| *number > self.seen).collect();
        new.sort_by_key(|(number, _)| *number);
        self.seen = latest(&messages);
        Some(new.into_iter().map(|(_, line)| line.as_str()).collect())
    }
}

fn latest(messages: &Messages) -> u64 {
    messages.values().map(|(number, _)| *number).max().unwrap_or(0)
}
