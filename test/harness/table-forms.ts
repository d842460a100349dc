import { writeCsv } from 'hucre/csv';
import iconv from 'iconv-lite';
import { mediaTypes } from '#kit/files/file-types.ts';
import { xml } from '#kit/formats/xml.ts';
import { packedZip } from './workbook.ts';

export interface TextForm {
  readonly encoding: string;
  readonly mark: boolean;
  readonly separator: string;
  readonly lineEnd: string;
  readonly quoteAll: boolean;
}

export function textOf(rows: readonly (readonly string[])[], form: TextForm): Buffer {
  const text = writeCsv(rows as string[][], {
    delimiter: form.separator,
    lineSeparator: form.lineEnd,
    quoteStyle: form.quoteAll ? 'all' : 'required',
  });
  return iconv.encode(text + form.lineEnd, form.encoding, {
    addBOM: form.mark,
  });
}

/** An OpenDocument spreadsheet, from its `table:table` elements and its styles. */
export function odsOf(tables: string, styles = ''): Buffer<ArrayBuffer> {
  return packedZip({
    mimetype: mediaTypes.ods,
    'content.xml': `<office:document-content><office:automatic-styles>${styles}</office:automatic-styles><office:body><office:spreadsheet>${tables}</office:spreadsheet></office:body></office:document-content>`,
  });
}

export function odsTable(rows: readonly (readonly string[])[]): string {
  const cell = (text: string) =>
    xml('table:table-cell', {}, ...text.split('\n').map((line) => xml('text:p', {}, line)));
  return xml(
    'table:table',
    { 'table:name': 'Liste' },
    rows.map((row) => xml('table:table-row', {}, row.map(cell))),
  ).xml;
}

/** A workbook of one sheet, from the XML of that sheet and of any other part. */
export function xlsxOf(sheet: string, parts: Readonly<Record<string, string>> = {}): Buffer<ArrayBuffer> {
  return packedZip({
    'xl/workbook.xml': '<workbook><sheets><sheet name="Liste" r:id="a"/></sheets></workbook>',
    'xl/_rels/workbook.xml.rels':
      '<Relationships><Relationship Id="a" Target="/xl/worksheets/one.xml"/></Relationships>',
    'xl/worksheets/one.xml': `<worksheet>${sheet}</worksheet>`,
    ...parts,
  });
}
