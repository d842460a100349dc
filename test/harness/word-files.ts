// Small Word files, written element by element.
import { strToU8, zipSync } from 'fflate';

const office = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
const namespaces = `xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="${office}"`;

export interface WordParts {
  /** The content of other parts, by the type of their relationship, which is also its id: `styles`, `header`… */
  readonly parts?: Readonly<Record<string, string>>;
  /** By relationship id: a picture's file, or an address. */
  readonly related?: Readonly<Record<string, Uint8Array | string>>;
}

export function wordFile(body: string, { parts = {}, related = {} }: WordParts = {}): Uint8Array {
  const files: Record<string, Uint8Array> = {
    'word/document.xml': strToU8(`<w:document ${namespaces}><w:body>${body}</w:body></w:document>`),
  };
  const relationships: string[] = [];
  const relate = (id: string, type: string, target: string, more = ''): number =>
    relationships.push(`<Relationship Id="${id}" Type="${office}/${type}" Target="${target}" ${more}/>`);
  for (const [type, content] of Object.entries(parts)) {
    files[`word/${type}.xml`] = strToU8(`<w:${type} ${namespaces}>${content}</w:${type}>`);
    relate(type, type, `${type}.xml`);
  }
  for (const [id, target] of Object.entries(related)) {
    if (typeof target === 'string') relate(id, 'hyperlink', target, 'TargetMode="External"');
    else {
      files[`word/media/${id}`] = target;
      relate(id, 'image', `media/${id}`);
    }
  }
  files['word/_rels/document.xml.rels'] = strToU8(`<Relationships>${relationships.join('')}</Relationships>`);
  return zipSync(files);
}

export const run = (text: string, properties = ''): string =>
  `<w:r><w:rPr>${properties}</w:rPr><w:t xml:space="preserve">${text}</w:t></w:r>`;

/** Content that is no XML becomes a run. */
export const paragraph = (content: string, properties = ''): string =>
  `<w:p><w:pPr>${properties}</w:pPr>${content === '' || content.startsWith('<') ? content : run(content)}</w:p>`;

export const styled = (id: string, content: string): string =>
  paragraph(content, `<w:pStyle w:val="${id}"/>`);

export const style = (id: string, name: string, content = ''): string =>
  `<w:style w:styleId="${id}"><w:name w:val="${name}"/>${content}</w:style>`;

export const cell = (content: string, properties = ''): string =>
  `<w:tc><w:tcPr>${properties}</w:tcPr>${/^<w:(p|tbl)>/.test(content) ? content : paragraph(content)}</w:tc>`;

export const row = (cells: readonly string[], properties = ''): string =>
  `<w:tr><w:trPr>${properties}</w:trPr>${cells.map((one) => (one.startsWith('<w:tc>') ? one : cell(one))).join('')}</w:tr>`;

export const table = (...rows: string[]): string => `<w:tbl>${rows.join('')}</w:tbl>`;

export function field(code: string, result?: string, form = ''): string {
  const mark = (type: string, content = ''): string =>
    `<w:r><w:fldChar w:fldCharType="${type}">${content}</w:fldChar></w:r>`;
  const start = mark('begin', form && `<w:ffData>${form}</w:ffData>`);
  const written = code.startsWith('<') ? code : `<w:r><w:instrText>${code}</w:instrText></w:r>`;
  return `${start}${written}${result === undefined ? '' : mark('separate') + result}${mark('end')}`;
}

export const drawing = (graphic: string, attributes = '', frame = 'wp:inline'): string =>
  `<w:r><w:drawing><${frame}><wp:extent cx="1080000" cy="720000"/><wp:docPr ${attributes}/><a:graphic><a:graphicData>${graphic}</a:graphicData></a:graphic></${frame}></w:drawing></w:r>`;

/** 30 mm by 20. */
export const picture = (id: string, { attributes = '', fill = '', shape = '' } = {}): string =>
  drawing(
    `<pic:pic><pic:blipFill><a:blip r:embed="${id}"/>${fill}</pic:blipFill><pic:spPr>${shape}</pic:spPr></pic:pic>`,
    attributes,
  );
