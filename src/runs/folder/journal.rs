//! The binary journal of an unfinished experiment: one fixed-length record per run, each with a
//! checksum.
//!
//! ```text
//!   "folkmoot" | n_values || point | replicate | status | value ... value | check || ...
//! ```
//!
//! Every field is 8 bytes, little-endian. A missing value is NaN; no stored value ever is.

use crate::{Run, Status};
use folkmoot_base::random::Key;
use std::io::{self, Read};

const MAGIC: [u8; 8] = *b"folkmoot";

/// The number of fields before a record's values: point, replicate and status.
pub(crate) const KEY_FIELDS: usize = 3;

/// Bytes before the first record.
pub(crate) const HEADER_LEN: u64 = 16;

/// Returns the header of a sidecar file whose records hold `n_values` values.
pub(crate) fn header(n_values: usize) -> [u8; HEADER_LEN as usize] {
    let mut bytes = [0; HEADER_LEN as usize];
    bytes[..8].copy_from_slice(&MAGIC);
    bytes[8..].copy_from_slice(&(n_values as u64).to_le_bytes());
    bytes
}

/// Returns the length in bytes of a record of `n_values` values, with its checksum.
pub(crate) fn record_len(n_values: usize) -> usize {
    8 * (KEY_FIELDS + n_values + 1)
}

/// Encodes a run as the fields of its record, without the checksum.
pub(crate) fn encode_run(run: &Run) -> Vec<u64> {
    let status = Status::ALL
        .iter()
        .position(|&status| status == run.status)
        .expect("every status is listed");
    let values = run
        .metrics
        .iter()
        .chain(&run.series)
        .chain(&run.stages)
        .map(|value| value.unwrap_or(f64::NAN).to_bits());
    [run.point as u64, run.replicate, status as u64].into_iter().chain(values).collect()
}

/// Appends `words` and their checksum to `bytes`, in little-endian order.
pub(crate) fn append_with_checksum(words: &[u64], bytes: &mut Vec<u8>) {
    let start = bytes.len();
    bytes.resize(start + 8 * words.len(), 0);
    let (places, _) = bytes[start..].as_chunks_mut::<8>();
    places.iter_mut().zip(words).for_each(|(place, word)| *place = word.to_le_bytes());
    bytes.extend(checksum(words).to_le_bytes());
}

/// Decodes bytes as little-endian 64-bit words.
pub(crate) fn decode_words(bytes: &[u8]) -> impl Iterator<Item = u64> {
    bytes.as_chunks::<8>().0.iter().map(|word| u64::from_le_bytes(*word))
}

/// Returns the words without their trailing checksum; `None` if the checksum is wrong.
pub(crate) fn verify_checksum(words: &[u64]) -> Option<&[u64]> {
    let (end, body) = words.split_last()?;
    (*end == checksum(body)).then_some(body)
}

/// Decodes a record's point, replicate and status into a run without values.
pub(crate) fn decode_run_key(fields: &[u64]) -> Option<Run> {
    let status = *Status::ALL.get(usize::try_from(*fields.get(2)?).ok()?)?;
    let point = usize::try_from(fields[0]).ok()?;
    Some(Run {
        point,
        replicate: fields[1],
        status,
        metrics: Vec::new(),
        series: Vec::new(),
        stages: Vec::new(),
        note: String::new(),
    })
}

/// Decodes a run from the fields of a record without its checksum. All values after the first
/// `n_metrics` go into its series.
pub(crate) fn decode_run(fields: &[u64], n_metrics: usize) -> Option<Run> {
    let head = decode_run_key(fields)?;
    let known = |bits: &u64| Some(f64::from_bits(*bits)).filter(|value| !value.is_nan());
    let mut metrics: Vec<Option<f64>> = fields[KEY_FIELDS..].iter().map(known).collect();
    let series = metrics.split_off(n_metrics.min(metrics.len()));
    Some(Run { metrics, series, ..head })
}

/// Fills the buffer; `false` at the end of the file.
pub(crate) fn read_exact_or_eof(file: &mut impl Read, buffer: &mut [u8]) -> io::Result<bool> {
    match file.read_exact(buffer) {
        Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => Ok(false),
        read => read.map(|()| true),
    }
}

/// Returns the checksum of `words`. It hashes in four lanes, because each step of a lane must wait
/// for the one before.
fn checksum(words: &[u64]) -> u64 {
    let (fours, rest) = words.as_chunks::<4>();
    let mut lanes = [Key(1), Key(2), Key(3), Key(4)];
    for &[a, b, c, d] in fours {
        lanes = [lanes[0].nth(a), lanes[1].nth(b), lanes[2].nth(c), lanes[3].nth(d)];
    }
    let lanes = lanes.iter().map(|lane| lane.0);
    lanes.chain(rest.iter().copied()).fold(Key::NONE, Key::nth).0
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Reads a record back; `None` if it is torn.
    fn decode(record: &[u8], n_metrics: usize) -> Option<Run> {
        decode_run(verify_checksum(&decode_words(record).collect::<Vec<u64>>())?, n_metrics)
    }

    fn encode(run: &Run) -> Vec<u8> {
        let mut record = Vec::new();
        append_with_checksum(&encode_run(run), &mut record);
        record
    }

    fn run() -> Run {
        let metrics = vec![Some(1.5), None];
        let series = vec![Some(-2.0), None, Some(0.1)];
        Run {
            point: 2,
            replicate: 9,
            status: Status::NonFinite,
            metrics,
            series,
            stages: Vec::new(),
            note: String::new(),
        }
    }

    #[test]
    fn a_run_reads_back_as_itself() {
        let record = encode(&run());
        assert_eq!(record.len(), record_len(5));
        assert_eq!(decode(&record, 2), Some(run()));
        let values: Vec<f64> = decode_words(&record).skip(KEY_FIELDS).map(f64::from_bits).collect();
        assert!(values.len() == 6 && values[1].is_nan() && (values[4] - 0.1).abs() < 1e-12);
    }

    #[test]
    fn a_torn_or_strange_record_is_none() {
        let record = encode(&run());
        for len in 0..record.len() {
            assert_eq!(decode(&record[..len], 2), None);
        }
        for place in 0..record.len() {
            let mut flipped = record.clone();
            flipped[place] ^= 1;
            assert_eq!(decode(&flipped, 2), None, "byte {place}");
        }
    }
}
