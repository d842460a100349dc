// The names that the plan's page and its script share.

/** The rows that are not a stored record, whose row is its id. */
export const headRow = 'head';
export const newActionRow = 'action';
export const newLineRow = 'line';

/** Lists the cells of the post, each as `<name>:<hash of the text that was shown>`, separated by spaces. */
export const seenField = '_seen';
/** The id that the script gives to the row that it adds. */
export const addedField = '_added';
/** In the page's address: a row to show even if it belongs to another page of its table. */
export const rowParameter = 'ligne';

/** `column` is a property of the record, a year, or `total`. */
export function cellName(row: string, column: string | number): string {
  return `${row}.${column}`;
}

export function cellOf(name: string): { readonly row: string; readonly column: string } {
  const [row = '', column = ''] = name.split('.');
  return { row, column };
}
