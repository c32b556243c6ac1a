//! The fields of the records of `.xls` and `.xlsb` files, which are little-endian.

use super::Refusal;

/// Bytes that are yet to be read.
#[derive(Clone, Copy)]
pub(super) struct Fields<'b>(pub &'b [u8]);

impl<'b> Fields<'b> {
    pub(crate) fn take(&mut self, n_bytes: usize) -> Result<&'b [u8], Refusal> {
        self.0.split_off(..n_bytes).ok_or(Refusal::Damaged)
    }

    pub(crate) fn array<const N: usize>(&mut self) -> Result<[u8; N], Refusal> {
        self.take(N)?.first_chunk().copied().ok_or(Refusal::Damaged)
    }

    pub(crate) fn u8(&mut self) -> Result<u8, Refusal> {
        self.array().map(u8::from_le_bytes)
    }

    pub(crate) fn u16(&mut self) -> Result<u16, Refusal> {
        self.array().map(u16::from_le_bytes)
    }

    pub(crate) fn u32(&mut self) -> Result<u32, Refusal> {
        self.array().map(u32::from_le_bytes)
    }

    pub(crate) fn f64(&mut self) -> Result<f64, Refusal> {
        self.array().map(f64::from_le_bytes)
    }

    /// Reads an RK number: the 30 high bits of a float, or an integer, and either may count
    /// hundredths.
    pub(crate) fn short_number(&mut self) -> Result<f64, Refusal> {
        let bits = self.u32()?;
        let is_integer = bits & 2 != 0;
        let number = if is_integer {
            f64::from(bits as i32 >> 2)
        } else {
            f64::from_bits(u64::from(bits & !3) << 32)
        };
        Ok(if bits & 1 != 0 { number / 100.0 } else { number })
    }
}

pub(super) fn boolean_text(value: u8) -> &'static str {
    if value == 0 { "false" } else { "true" }
}

pub(super) fn error_text(code: u8) -> &'static str {
    match code {
        0x00 => "#NULL!",
        0x07 => "#DIV/0!",
        0x17 => "#REF!",
        0x1D => "#NAME?",
        0x24 => "#NUM!",
        0x2A => "#N/A",
        _ => "#VALUE!",
    }
}
