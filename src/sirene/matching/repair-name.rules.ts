/**
 * Undoes what software did to a name: web escapes, invisible marks, letters of another alphabet. The result is for
 * comparing only: accents may be missing from it.
 */
export function repairName(cell: string): string {
  if (/^[\w .,'()-]*$/.test(cell) && !cell.includes('_x')) return cell;
  return unescaped(cell)
    .replace(/[®™©℠]|[¹²³]+\s*$|\((?:r|tm|c)\)/gi, ' ')
    .replace(/\p{Default_Ignorable_Code_Point}/gu, '')
    .replace(/[\u0391-\u03c9\u0405-\u0458]/g, (letter) => latin[lookalikes.indexOf(letter)] ?? letter);
}

const lookalikes = 'аеорсухіѕјкАВЕКМНОРСТХУІЅЈΑΒΕΖΗΙΚΜΝΟΡΤΥΧον';
const latin = 'aeopcyxisjkABEKMHOPCTXYISJABEZHIKMNOPTYXov';

const entities: ReadonlyMap<string, string> = new Map(
  Object.entries({ amp: '&', apos: "'", rsquo: "'", oelig: 'oe', aelig: 'ae', ndash: '–', mdash: '—' }),
);

function unescaped(text: string): string {
  const character = (code: number) => (code <= 0xffff ? String.fromCharCode(code) : ' ');
  return text
    .replace(/(?:%[0-9a-f]{2})+/gi, (run) => Buffer.from(run.replaceAll('%', ''), 'hex').toString())
    .replace(/(?:=[C-E][0-9A-F])(?:=[89AB][0-9A-F])+/g, (run) =>
      Buffer.from(run.replaceAll('=', ''), 'hex').toString(),
    )
    .replace(/\\x([0-9a-f]{2})/gi, (_, code: string) => character(Number(`0x${code}`)))
    .replace(/&amp;(?=#?\w+;)/gi, '&')
    .replace(/&([a-z])(?:acute|grave|circ|uml|cedil|tilde);/gi, '$1')
    .replace(/&#(x[0-9a-f]+|\d+);/gi, (_, code: string) => character(Number(`0${code}`)))
    .replace(/&([a-z]{2,6});/gi, (_, name: string) => entities.get(name.toLowerCase()) ?? ' ')
    .replace(/(?:\\u|_x)([0-9a-f]{4})_?/gi, (_, code: string) => character(Number(`0x${code}`)))
    .replace(/<\/?(?:a|b|i|u|p|br|em|strong|span|div|td|li|sup|h\d)\b[^<>]*>/gi, ' ');
}
