//! The server of the workbench, and requests to it.

use super::Place;
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::Child;

/// It is killed when this is dropped.
pub struct Server {
    pub place: Place,
    child: Child,
    pub host: String,
    pub code: String,
    pub token: String,
}

impl Server {
    /// Starts `folkmoot serve` with arguments, which are split at spaces, and opens a session.
    pub fn open(place: Place, arguments: &str) -> Server {
        let words: Vec<_> =
            ["serve", "--no-open"].into_iter().chain(arguments.split(' ')).collect();
        let mut child = place.spawn(&words);
        let mut link = String::new();
        BufReader::new(child.stdout.as_mut().expect("it is a pipe"))
            .read_line(&mut link)
            .expect("the server prints a link");
        let (host, code) = link
            .trim()
            .trim_start_matches("http://")
            .split_once("/#")
            .expect("the link has a code");
        let mut server = Server {
            place,
            child,
            host: host.to_owned(),
            code: code.to_owned(),
            token: String::new(),
        };
        server.token = server.post("session", &json!({ "code": code })).1["token"]
            .as_str()
            .expect("the code is new")
            .to_owned();
        server
    }

    pub fn head(&self, line: &str, length: usize) -> String {
        let Server { host, token, .. } = self;
        format!(
            "{line} HTTP/1.0\r\nHost: {host}\r\nOrigin: http://{host}\r\nAuthorization: Bearer {token}\r\n\
             Content-Type: application/json\r\nContent-Length: {length}\r\n\r\n"
        )
    }

    pub fn connect(&self, request: &str) -> TcpStream {
        let mut stream = TcpStream::connect(&self.host).expect("the server listens");
        // A message that never comes fails the test instead of hanging it.
        stream
            .set_read_timeout(Some(std::time::Duration::from_secs(300)))
            .expect("the limit is above zero");
        // The server may answer before it has read everything.
        let _ = stream.write_all(request.as_bytes());
        stream
    }

    /// Returns the whole response.
    pub fn send(&self, request: &str) -> String {
        let mut response = Vec::new();
        let _ = self.connect(request).read_to_end(&mut response);
        String::from_utf8_lossy(&response).into_owned()
    }

    pub fn request(&self, action: &str, body: &Value) -> String {
        self.head(&format!("POST /api/{action}"), body.to_string().len()) + &body.to_string()
    }

    /// Takes a method and a path. Returns the status and the body of the response.
    pub fn exchange(&self, route: &str, body: &Value) -> (u16, String) {
        let body = if body.is_null() { String::new() } else { body.to_string() };
        let response = self.send(&(self.head(route, body.len()) + &body));
        let (_, reply) = response.split_once("\r\n\r\n").expect("a response has a body");
        (status(&response), reply.to_owned())
    }

    pub fn post(&self, action: &str, body: &Value) -> (u16, Value) {
        let (status, reply) = self.exchange(&format!("POST /api/{action}"), body);
        (status, serde_json::from_str(&reply).unwrap_or_default())
    }

    /// Returns the first event on a topic whose data meets a condition.
    pub fn event(&self, topic: &str, is_wanted: impl Fn(&Value) -> bool) -> Value {
        let lines = BufReader::new(self.connect(&self.head("GET /api/events", 0)))
            .lines()
            .map_while(Result::ok);
        let mut events = lines.filter_map(|line| serde_json::from_str::<Value>(&line).ok());
        events
            .find(|event| event["topic"] == topic && is_wanted(&event["data"]))
            .expect("the stream stays open")
    }

    /// Returns the data of that event.
    pub fn message(&self, topic: &str, is_wanted: impl Fn(&Value) -> bool) -> Value {
        self.event(topic, is_wanted)["data"].take()
    }

    pub fn editor(&self) -> Value {
        self.message("editor", |_| true)
    }

    /// Makes an edit that must succeed, and returns the new revision.
    #[track_caller]
    pub fn edit(&self, operation: &Value) -> Value {
        let (status, mut answer) = self.post("edit", operation);
        assert_eq!(status, 200, "{answer}");
        answer["revision"].take()
    }

    #[track_caller]
    pub fn set(&self, path: &str, value: &str) -> Value {
        self.edit(&json!({ "op": "set", "path": path, "value": value }))
    }

    /// Stops the server as Ctrl-C does, and returns its last message.
    #[cfg(unix)]
    pub fn last_words(&mut self) -> String {
        super::signal("INT", &self.child);
        let mut said = String::new();
        let messages = self.child.stderr.as_mut().expect("it is a pipe");
        messages.read_to_string(&mut said).expect("it is text");
        said.lines().last().unwrap_or_default().to_owned()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }
}

pub fn status(response: &str) -> u16 {
    response.split(' ').nth(1).and_then(|code| code.parse().ok()).unwrap_or(0)
}
