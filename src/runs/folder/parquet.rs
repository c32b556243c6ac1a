//! Writes a text table as Parquet.
//!
//! # Why
//! Numbers are not dictionary-encoded: nearly all are distinct, and abandoning a dictionary halfway
//! is slower.

use super::column_type::{Axes, ColumnType};
use crate::error::Error;
use ::parquet::basic::{Compression, LogicalType, Repetition, Type as Physical};
use ::parquet::data_type::{ByteArray, ByteArrayType, DataType, DoubleType, Int64Type};
use ::parquet::errors::ParquetError;
use ::parquet::file::properties::{EnabledStatistics, WriterProperties};
use ::parquet::file::writer::{SerializedColumnWriter, SerializedFileWriter};
use ::parquet::schema::types::{ColumnPath, Type};
use folkmoot_base::text::unguarded;
use std::fs::File;
use std::io::{self, BufWriter};
use std::path::Path;
use std::sync::Arc;

/// The most cells in a Parquet row group, which is 8 MB of numbers.
const CELLS_PER_ROW_GROUP: usize = 1 << 20;

/// The most rows in a Parquet row group.
const MAX_ROWS_PER_GROUP: usize = 1 << 16;

const TEXT_COLUMNS: [&str; 7] =
    ["run_id", "point", "status", "metric", "unit", "method", "method_honest"];
const INTEGER_COLUMNS: [&str; 3] = ["replicate", "n", "row"];

/// Converts the CSV table at `from` to Parquet, and writes it into `file`.
///
/// # Errors
/// When it cannot be read or the disk refuses.
pub(crate) fn write(from: &Path, axes: &Axes, file: &mut File) -> Result<(), Error> {
    let read = |error: csv::Error| Error::io("read", from)(error.into());
    let mut reader = csv::ReaderBuilder::new().from_path(from).map_err(read)?;
    let names: Vec<String> =
        reader.headers().map_err(read)?.iter().map(unguarded).map(str::to_owned).collect();
    let mut columns: Vec<ColumnBuffer> =
        names.iter().map(|name| ColumnBuffer::new(column_type(name, axes))).collect();

    let failed = |error: io::Error| Error::io("write as Parquet", from)(error);
    let writing = |error: ParquetError| failed(io::Error::other(error));
    let mut out = BufWriter::new(file);
    let schema = parquet_schema(&names, &columns).map_err(writing)?;
    let mut writer =
        SerializedFileWriter::new(&mut out, schema, Arc::new(writer_properties(&names, &columns)))
            .map_err(writing)?;

    let most = (CELLS_PER_ROW_GROUP / names.len().max(1)).clamp(1, MAX_ROWS_PER_GROUP);
    let mut row = csv::StringRecord::new();
    let mut n = 0;
    loop {
        let more = reader.read_record(&mut row).map_err(read)?;
        if (!more || n == most) && n > 0 {
            let mut group = writer.next_row_group().map_err(writing)?;
            for column in &mut columns {
                let chunk =
                    group.next_column().map_err(writing)?.expect("the schema has every column");
                column.flush(chunk).map_err(writing)?;
            }
            group.close().map_err(writing)?;
            n = 0;
        }
        if !more {
            break;
        }

        for (column, cell) in columns.iter_mut().zip(row.iter().map(unguarded)) {
            column
                .push(cell)
                .ok_or_else(|| failed(io::Error::other(format!("`{cell}` is not a number"))))?;
        }
        n += 1;
    }

    writer.close().map_err(writing)?;
    out.into_inner().map(drop).map_err(|error| failed(error.into_error()))
}

/// Returns a column's data type, given its name and the types of the axes.
fn column_type(name: &str, axes: &Axes) -> ColumnType {
    match name {
        _ if axes.contains_key(name) => axes[name],
        _ if TEXT_COLUMNS.contains(&name) => ColumnType::Text,
        _ if INTEGER_COLUMNS.contains(&name) => ColumnType::Whole,
        _ => ColumnType::Number,
    }
}

fn parquet_schema(names: &[String], columns: &[ColumnBuffer]) -> Result<Arc<Type>, ParquetError> {
    let field = |(name, column): (&String, &ColumnBuffer)| {
        let (physical, logical) = match column.values {
            TypedValues::Text(_) => (Physical::BYTE_ARRAY, Some(LogicalType::String)),
            TypedValues::Whole(_) => (Physical::INT64, None),
            TypedValues::Number(_) => (Physical::DOUBLE, None),
        };
        let builder =
            Type::primitive_type_builder(name, physical).with_repetition(Repetition::OPTIONAL);
        builder.with_logical_type(logical).build().map(Arc::new)
    };
    let fields = names.iter().zip(columns).map(field).collect::<Result<Vec<_>, _>>()?;
    Type::group_type_builder("table").with_fields(fields).build().map(Arc::new)
}

fn writer_properties(names: &[String], columns: &[ColumnBuffer]) -> WriterProperties {
    let mut properties = WriterProperties::builder()
        .set_created_by("folkmoot".to_owned())
        .set_compression(Compression::SNAPPY)
        .set_dictionary_enabled(false)
        .set_statistics_enabled(EnabledStatistics::Chunk);
    for (name, column) in names.iter().zip(columns) {
        if matches!(column.values, TypedValues::Text(_)) && name != "run_id" {
            properties =
                properties.set_column_dictionary_enabled(ColumnPath::new(vec![name.clone()]), true);
        }
    }
    properties.build()
}

/// The buffered values of one column in the current row group.
struct ColumnBuffer {
    /// 1 where there is a value, 0 where there is none.
    definition_levels: Vec<i16>,
    values: TypedValues,
}

enum TypedValues {
    Text(Vec<ByteArray>),
    Whole(Vec<i64>),
    Number(Vec<f64>),
}

impl ColumnBuffer {
    fn new(holds: ColumnType) -> ColumnBuffer {
        let values = match holds {
            ColumnType::Text => TypedValues::Text(Vec::new()),
            ColumnType::Whole => TypedValues::Whole(Vec::new()),
            ColumnType::Number => TypedValues::Number(Vec::new()),
        };
        ColumnBuffer { definition_levels: Vec::new(), values }
    }

    /// Parses and buffers a cell; `None` if it is not of the column's type.
    fn push(&mut self, cell: &str) -> Option<()> {
        self.definition_levels.push(i16::from(!cell.is_empty()));
        if cell.is_empty() {
            return Some(());
        }
        match &mut self.values {
            TypedValues::Text(values) => values.push(ByteArray::from(cell)),
            TypedValues::Whole(values) => values.push(cell.parse().ok()?),
            TypedValues::Number(values) => values.push(cell.parse().ok()?),
        }
        Some(())
    }

    /// Writes the cells so far and forgets them.
    fn flush(&mut self, mut chunk: SerializedColumnWriter) -> Result<(), ParquetError> {
        match &mut self.values {
            TypedValues::Text(values) => {
                write_batch::<ByteArrayType>(&mut chunk, values, &self.definition_levels)?
            }
            TypedValues::Whole(values) => {
                write_batch::<Int64Type>(&mut chunk, values, &self.definition_levels)?
            }
            TypedValues::Number(values) => {
                write_batch::<DoubleType>(&mut chunk, values, &self.definition_levels)?
            }
        }
        self.definition_levels.clear();
        chunk.close()
    }
}

fn write_batch<T: DataType>(
    chunk: &mut SerializedColumnWriter,
    values: &mut Vec<T::T>,
    definition_levels: &[i16],
) -> Result<(), ParquetError> {
    chunk.typed::<T>().write_batch(values, Some(definition_levels), None)?;
    values.clear();
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use ::parquet::file::reader::{FileReader, SerializedFileReader};
    use ::parquet::record::Field;

    /// Reads every cell of a Parquet file, formatted as in a CSV table.
    fn cells(path: &Path) -> Vec<Vec<String>> {
        let reader = SerializedFileReader::new(File::open(path).expect("it is there"))
            .expect("it is Parquet");
        let text = |field: &Field| match field {
            Field::Null => String::new(),
            Field::Str(text) => text.clone(),
            Field::Long(whole) => whole.to_string(),
            Field::Double(number) => crate::folder::cell(Some(*number)),
            other => panic!("{other:?} is none of ours"),
        };
        let rows = reader.get_row_iter(None).expect("it has rows");
        rows.map(|row| {
            row.expect("a row").get_column_iter().map(|(_, field)| text(field)).collect()
        })
        .collect()
    }

    #[test]
    #[ignore = "gate"]
    fn every_cell_reads_back_as_itself_group_by_group() {
        let place = tempfile::tempdir().expect("a folder can be made");
        let table = place.path().join("t.csv");
        let copy = place.path().join("t.parquet");
        let mut text = "run_id,replicate,status,window,\"a,b\"\n".to_owned();
        let n = MAX_ROWS_PER_GROUP + 7;
        for row in 0..n {
            let value = if row % 3 == 0 {
                String::new()
            } else {
                crate::folder::cell(Some(row as f64 / 7.0))
            };
            text += &format!("{row:016x},{row},ok,\"{} h, or so\",{value}\n", row % 5);
        }
        std::fs::write(&table, &text).expect("it can be written");

        let axes = Axes::from([("window".to_owned(), ColumnType::Text)]);
        write(&table, &axes, &mut File::create(&copy).expect("it can be made"))
            .unwrap_or_else(|error| panic!("{error}"));

        let reader = SerializedFileReader::new(File::open(&copy).expect("it is there"))
            .expect("it is Parquet");
        assert!(reader.metadata().num_row_groups() > 1);
        for column in reader.metadata().row_group(0).columns() {
            let is_number = column.column_type() == Physical::DOUBLE;
            assert!(
                !is_number || column.dictionary_page_offset().is_none(),
                "no dictionary of numbers"
            );
        }

        let mut csv = csv::Reader::from_reader(text.as_bytes());
        let expected = csv
            .records()
            .map(|row| row.expect("a row").iter().map(str::to_owned).collect::<Vec<String>>());
        assert!(cells(&copy).into_iter().eq(expected));
    }

    #[test]
    fn a_table_without_rows_has_its_columns_and_a_text_among_numbers_is_reported() {
        let place = tempfile::tempdir().expect("a folder can be made");
        let table = place.path().join("t.csv");
        let copy = place.path().join("t.parquet");
        let written = |text: &str| {
            std::fs::write(&table, text).expect("it can be written");
            write(&table, &Axes::new(), &mut File::create(&copy).expect("it can be made"))
        };
        assert!(written("point,x\n").is_ok());
        let reader = SerializedFileReader::new(File::open(&copy).expect("it is there"))
            .expect("it is Parquet");
        assert_eq!(reader.metadata().file_metadata().schema_descr().num_columns(), 2);
        assert_eq!(cells(&copy).len(), 0);
        assert!(
            written("point,x\na,b\n")
                .is_err_and(|error| error.to_string().contains("`b` is not a number"))
        );
    }
}
