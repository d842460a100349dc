/** The file cannot be read to its end, and why; the message is the detail that the code's sentence quotes. */
export class StockFileFault extends Error {
  readonly code:
    | 'NOT_UTF8'
    | 'QUOTE_OPEN'
    | 'ARCHIVE'
    | 'ARCHIVE_CONTENT'
    | 'ARCHIVE_TOO_LARGE'
    | 'PARQUET_UNREADABLE'
    | 'HISTORY'
    | 'HEADING_REPEATED'
    | 'EMPTY';
  constructor(code: StockFileFault['code'], detail = '') {
    super(detail);
    this.code = code;
  }
}
