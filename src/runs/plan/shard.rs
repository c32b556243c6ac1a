//! A shard: the part of a sweep for one cluster job.

/// One of the parts into which a sweep is split.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shard {
    /// The index of the shard, from 0.
    pub number: u64,
    /// The total number of shards.
    pub of: u64,
}

/// The maximum number of shards. Each shard has its own folder.
pub(crate) const MAX_SHARDS: u64 = 1000;

impl Shard {
    /// Parses a shard such as `2/8`.
    ///
    /// # Errors
    /// Returns a message if the text is malformed or a number is out of range.
    pub fn parse(text: &str) -> Result<Shard, String> {
        let numbers = text
            .split_once('/')
            .and_then(|(number, of)| Some((number.parse().ok()?, of.parse().ok()?)));
        let (number, of) = numbers.ok_or("expected I/N such as `0/8`, or `env/8`")?;
        if !(1..=MAX_SHARDS).contains(&of) {
            return Err(format!("expected 1 to {MAX_SHARDS} shards, found {of}"));
        }
        if number >= of {
            return Err(format!("expected `0/{of}` to `{}/{of}`, as shards count from 0", of - 1));
        }
        Ok(Shard { number, of })
    }

    /// Formats the shard as on the command line, such as `2/8`.
    pub fn word(self) -> String {
        format!("{}/{}", self.number, self.of)
    }

    /// Returns the name of the shard's folder, such as `2-of-8`.
    pub fn folder(self) -> String {
        format!("{}-of-{}", self.number, self.of)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_count_from_0_to_one_less_than_all() {
        assert_eq!(Shard::parse("3/4"), Ok(Shard { number: 3, of: 4 }));
        for wrong in ["4/4", "1", "a/4", "0/0", "-1/4", "0/1001"] {
            assert!(Shard::parse(wrong).is_err(), "{wrong}");
        }
    }
}
