// `npm run bench -- word-files FOLDER`: compares the import of each DOCX of a folder with LibreOffice's reading of it.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { diffArrays } from 'diff';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { cellLines } from '#kit/editor/html-table.ts';
import { readBlocks } from '#kit/editor/read-text.ts';
import { updateNotice } from '#kit/word/fields.ts';
import type { WordNotice } from '#kit/word/messages.ts';
import type { WordDocument } from '#kit/word/model.ts';
import { openPackage } from '#kit/word/package.ts';
import { readWord } from '#kit/word/read-word.ts';
import { isOn } from '#kit/word/styles.ts';
import { wordText } from '#kit/word/word-text.ts';
import { child, descendants, parseXml, type Xml } from '#kit/word/xml.ts';

/** Words, numbers, and the signs that carry a meaning. Other punctuation, bullets and case are not compared. */
function wordsOf(text: string): string[] {
  const plain = text.replace(/\u00ad|\u200b|\u034f/g, '').normalize('NFKC');
  return plain.toLowerCase().match(/[\p{L}\p{M}\d]+|[€$%+=<>≤≥☐☒☑]/gu) ?? [];
}

function without(words: readonly string[], removed: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const word of removed) counts.set(word, (counts.get(word) ?? 0) + 1);
  return words.filter((word) => {
    const count = counts.get(word) ?? 0;
    counts.set(word, count - 1);
    return count <= 0;
  });
}

/** From the stored text, as a page would show it. */
function importedWords({ blocks }: WordDocument): string[] {
  const stored = readBlocks(
    wordText(blocks, () => 'id'),
    2,
  );
  const lines = stored.flatMap((block): string[] =>
    block.isAtom
      ? [block.attrs['label']]
      : cellLines([block]).map((line) => line.map(({ textContent }) => textContent).join('')),
  );
  // LibreOffice joins a note's number to the word that calls it.
  return wordsOf(lines.join('\n').replace(/ ?\(note ([^\s)]+)\)/g, '$1'));
}

/** The text and the styles of an ODT. Each text gets an element of its own, since `parseXml` keeps no mixed content. */
function flatDocument(path: string): Xml {
  const parts = unzipSync(readFileSync(path), {
    filter: ({ name }) => /^(content|styles)\.xml$/.test(name),
  });
  const xml = Object.values(parts)
    .map((part) => strFromU8(part).replace(/^<\?.*?\?>/, ''))
    .join('');
  return parseXml(strToU8(`<all>${xml.replace(/>([^<\n]+)</g, '><t>$1</t><')}</all>`), {
    elements: Infinity,
  });
}

function textIn(element: Xml): string {
  if (element.name === 't') return element.text;
  if (/^(svg:(desc|title)|office:(annotation|change-info)|draw:(frame|custom-shape|g))$/.test(element.name))
    return '';
  const text = element.children.map(textIn).join('');
  return /^text:(p|h|s|tab|line-break|note-citation)$/.test(element.name) ? ` ${text} ` : text;
}

function everywhere(element: Xml | undefined, names: RegExp): Xml[] {
  return (
    element?.children.flatMap((one) => [...(names.test(one.name) ? [one] : []), ...everywhere(one, names)]) ??
    []
  );
}

const propertyFields =
  /^text:(title|subject|description|keywords|user-defined|(initial-)?creator|file-name|editing-cycles|\w+-count)$/;

/** The words that a notice speaks of, as LibreOffice finds them. Its plain text has the `left` ones, and lacks the `placed`. */
function announced(root: Xml): {
  left: [WordNotice, string[]][];
  placed: [WordNotice, string[]][];
  apart: [WordNotice, string[]][];
  descriptions: string[];
} {
  const [body] = descendants(root, 'office:text');
  const words = (elements: Xml[]): string[] =>
    wordsOf(elements.map(({ children }) => children.map(textIn).join('')).join(' '));
  const hiddenStyles = everywhere(root, /^style:style$/)
    .filter(({ children }) => children.some(({ attributes }) => attributes['display'] === 'none'))
    .map(({ attributes }) => attributes['name']);
  const hidden = everywhere(body, /^text:(span|p|h)$/).filter(({ attributes }) =>
    hiddenStyles.includes(attributes['style-name']),
  );
  const headings = everywhere(body, /^text:[ph]$/).filter((one) =>
    /^\s*(sommaire|table des matières|(table of )?contents)[\s:]*$/i.test(textIn(one)),
  );
  const indexed = everywhere(body, /^text:index-body$/).flatMap((one) => everywhere(one, /^text:[ph]$/));
  // LibreOffice ends some tables of contents before their entries.
  const entries = everywhere(body, /^text:p$/).filter((one) =>
    everywhere(one, /^text:a$/).some(({ attributes }) => attributes['href']?.startsWith('#_Toc')),
  );
  return {
    left: [
      ['contents', words([...new Set([...indexed, ...entries, ...headings])])],
      ['hidden', words(hidden)],
      ['dates', words(everywhere(body, /^text:(\w+-)?(date|time)$/))],
      ['properties', words(everywhere(body, propertyFields))],
    ],
    placed: [
      ['textBoxes', words(everywhere(body, /^draw:(text-box|custom-shape|rect)$/))],
      ['footnotes', words(everywhere(body, /^text:note$/))],
    ],
    apart: [
      ['headers', words(everywhere(descendants(root, 'office:master-styles')[0], /^style:(header|footer)/))],
      ['trackedChanges', words(everywhere(body, /^text:deletion$/))],
      ['comments', words(everywhere(body, /^office:annotation$/))],
    ],
    descriptions: words(everywhere(body, /^svg:(desc|title)$/)),
  };
}

/** From the DOCX itself, since LibreOffice's plain text has no equations. */
function equationSigns(docx: Xml): string {
  const texts = descendants(docx, 'm:t').map(({ text }) => text);
  return wordsOf(texts.join(' ')).join('');
}

/** What the DOCX saved for the fields that LibreOffice computes again, if a notice speaks of them. */
function savedResults(docx: Xml, notices: readonly WordNotice[]): string[] {
  const fields: { code: string; text: string }[] = [];
  const open: typeof fields = [];
  for (const element of everywhere(docx, /^w:(fldSimple|fldChar|instrText|t)$/)) {
    const { name, attributes, text } = element;
    const field = open.at(-1);
    if (name === 'w:fldSimple') {
      const texts = descendants(element, 'w:t').map((one) => one.text);
      fields.push({ code: attributes['instr'] ?? '', text: texts.join('') });
    } else if (attributes['fldCharType'] === 'begin') open.push({ code: '', text: '' });
    else if (attributes['fldCharType'] === 'end') fields.push(...open.splice(-1));
    else if (field) field[name === 'w:t' ? 'text' : 'code'] += text;
  }
  return fields.flatMap(({ code, text }) => {
    const notice = updateNotice({ code, isInResult: true, hasResult: true, form: undefined });
    return notice && notices.includes(notice) ? wordsOf(text) : [];
  });
}

/** The numbers of the blocks that carry the notice `numbers`, and those that LibreOffice puts before the same words. */
function changedNumbers({ blocks }: WordDocument, plain: string): { ours: string[]; theirs: string[] } {
  const told = blocks.filter(({ notices }) => notices.includes('numbers')).flatMap((one) => one.items ?? one);
  const lines = plain.split('\n').map((line) => /^\s*(\S+)\s(.*)/.exec(line) ?? []);
  const theirs = told.flatMap(({ number, text }) => {
    const words = wordsOf(text.startsWith(number) ? text.slice(number.length) : text).join(' ');
    const line =
      number === '' ? undefined : lines.find(([, , rest = '']) => wordsOf(rest).join(' ') === words);
    return wordsOf(line?.[1] ?? '');
  });
  return { ours: told.flatMap(({ number }) => wordsOf(number)), theirs };
}

/** An ODT does not hold the numbers that LibreOffice draws in a text box. Only an item that it lists there is given ours. */
function numbersInBoxes({ blocks }: WordDocument, body: Xml | undefined): string[] {
  const listed = everywhere(body, /^draw:(text-box|custom-shape)$/)
    .flatMap((box) => everywhere(box, /^text:list-item$/))
    .flatMap(({ children: [first] }) => (first ? wordsOf(textIn(first)).join(' ') : []));
  const told = blocks
    .filter(({ notices }) => notices.includes('textBoxes'))
    .flatMap((one) => one.items ?? one);
  return told.flatMap(({ number, text }) => {
    const rank = listed.indexOf(
      wordsOf(text.startsWith(number) ? text.slice(number.length) : text).join(' '),
    );
    return rank >= 0 && listed.splice(rank, 1).length > 0 ? wordsOf(number) : [];
  });
}

/** `told` counts the words that differ and that a notice accounts for. `silent` lists the others. */
function compare(
  document: WordDocument,
  plain: string,
  flat: Xml,
  docx: Xml,
): { words: number; told: number; silent: string[] } {
  const isTold = ([notice]: [WordNotice, string[]]): boolean => document.notices.includes(notice);
  const { left, placed, apart, descriptions } = announced(flat);
  const wordsIn = (groups: [WordNotice, string[]][]): string[] => groups.flatMap(([, words]) => words);
  const [ours, theirs] = [importedWords(document), wordsOf(plain)];
  // LibreOffice's plain text lacks the tick boxes of a form's fields.
  const ticks = descendants(docx, 'w:checkBox').map((box) =>
    isOn(child(box, 'w:checked') ?? child(box, 'w:default')) ? '☒' : '☐',
  );
  // It also puts a floating table in a text box, where the file has none.
  const hasBoxes = everywhere(docx, /^(w:(txbxContent|framePr)|v:textpath)$/).length > 0;
  const expected = [...theirs, ...wordsIn(placed), ...ticks];
  const [lost, added] = [without(expected, ours), without(ours, expected)];
  const [body] = descendants(flat, 'office:text');
  const labels = document.blocks.flatMap(({ pictures }) => pictures.flatMap(({ label }) => wordsOf(label)));
  const saved = savedResults(docx, document.notices);
  const numbers = changedNumbers(document, plain);
  const drawn = numbersInBoxes(document, body);
  // LibreOffice's plain text has the numbers of hidden, empty items.
  const bareNumbers = document.notices.includes('hidden') ? plain.match(/^ +\d[\d. ]*$/gm) : null;
  const signs = equationSigns(docx);
  const equations = document.notices.includes('equations')
    ? added.filter((word) => [...word].every((sign) => signs.includes(sign)))
    : [];
  const described = document.notices.includes('descriptions') ? descriptions : [];
  const copied = document.notices.includes('picturesMoved') ? labels : [];
  const silent = [
    ...without(lost, [
      ...wordsIn(left.filter(isTold)),
      ...numbers.theirs,
      ...wordsOf(bareNumbers?.join(' ') ?? ''),
    ]).map((word) => `-${word}`),
    ...without(added, [...described, ...copied, ...saved, ...equations, ...numbers.ours, ...drawn]).map(
      (word) => `+${word}`,
    ),
    ...[...placed, ...apart]
      .filter((group) => group[1].length > 0 && !isTold(group) && (hasBoxes || group[0] !== 'textBoxes'))
      .map(([notice]) => `(no notice of ${notice})`),
  ];
  const hasObjects = everywhere(body, /^draw:object/).length > 0;
  if (hasObjects && !document.notices.some((notice) => notice === 'objects' || notice === 'equations'))
    silent.push('(no notice of objects)');
  const changes = diffArrays(theirs, ours).flatMap(({ removed, value }) => (removed ? value : []));
  const moved = without(changes, [...lost, ...labels, ...wordsIn(left)]);
  silent.push(...moved.map((word) => `~${word}`));
  return {
    words: expected.length,
    told: Math.max(0, lost.length + wordsIn(apart).length - silent.length),
    silent,
  };
}

/** Each file becomes an ODT, and that a plain text, with its tracked changes accepted as the import does. */
function convertAll(folder: string, files: readonly string[], scratch: string): void {
  const options = [`-env:UserInstallation=${pathToFileURL(scratch)}`, '--headless', '--outdir', scratch];
  const convert = (format: string, paths: readonly string[]): void =>
    void spawnSync('soffice', ['--convert-to', format, ...options, ...paths]);
  convert(
    'odt',
    files.map((name) => join(folder, name)),
  );
  const converted = files
    .map((name) => join(scratch, name.replace(/docx$/, 'odt')))
    .filter((path) => existsSync(path));
  const accepted = converted.map((path) => {
    const parts = unzipSync(readFileSync(path));
    const content = strFromU8(parts['content.xml'] ?? new Uint8Array());
    parts['content.xml'] = strToU8(content.replace(/<text:changed-region.*?<\/text:changed-region>/gs, ''));
    const copy = path.replace(/odt$/, 'accepted.odt');
    writeFileSync(copy, zipSync(parts, { level: 0 }));
    return copy;
  });
  convert('txt:Text (encoded):UTF8', accepted);
}

export async function benchWordFiles(say: (line: string) => void): Promise<void> {
  const folder = process.argv.slice(2).find((argument) => argument.includes('/') && existsSync(argument));
  if (!folder || spawnSync('soffice', ['--version']).error)
    return say('\nWord files: skipped. It needs LibreOffice, and the path of a folder of DOCX files.');
  const files = readdirSync(folder)
    .filter((name) => name.endsWith('.docx'))
    .sort();
  const scratch = mkdtempSync(join(tmpdir(), 'totem-word-'));
  try {
    convertAll(folder, files, scratch);
    say('\n| File | Words | Left out, with a notice | Silent differences | Read in |\n|---|---|---|---|---|');
    for (const name of files) {
      const bytes = readFileSync(join(folder, name));
      const start = performance.now();
      const reading = readWord(bytes);
      const time = `${Math.round(performance.now() - start)} ms`;
      const converted = join(scratch, basename(name, '.docx'));
      if ('refusal' in reading) say(`| ${name} | refused: ${reading.refusal} | | | ${time} |`);
      else if (!existsSync(`${converted}.accepted.txt`))
        say(`| ${name} | LibreOffice cannot convert it | | | ${time} |`);
      else {
        const plain = readFileSync(`${converted}.accepted.txt`, 'utf8');
        const { words, told, silent } = compare(
          reading.document,
          plain,
          flatDocument(`${converted}.odt`),
          openPackage(bytes).main.root,
        );
        say(
          `| ${name} | ${words} | ${told} | ${[silent.length, ...silent.slice(0, 30)].join(' ')} | ${time} |`,
        );
      }
    }
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
