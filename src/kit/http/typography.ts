import { articleNumber, eachArticle } from '../base/article-numbers.ts';

/** One tag. An attribute's value may hold a `>`; no value and no text holds a `<`. */
const tag = /<[^>"]*(?:"[^"]*"[^>"]*)*>/y;

/**
 * Makes a function that changes the texts of a page's markup in which `sign` is found. Attributes and the content of `untouched`
 * elements are left alone: what a person typed, or what is code, stays as it is.
 */
function betweenTags(
  untouched: readonly string[],
  sign: RegExp,
  change: (text: string) => string,
): (markup: string) => string {
  const next = new RegExp(`<(${untouched.join('|')})\\b[^>]*>[\\s\\S]*?</\\1>|${sign.source}`, 'g');
  return (markup) => {
    let result = '';
    let copied = 0;
    next.lastIndex = 0;
    for (let found = next.exec(markup); found; found = next.exec(markup)) {
      if (found[1]) continue;
      tag.lastIndex = markup.lastIndexOf('<', found.index);
      if (!tag.test(markup)) continue;
      const start = tag.lastIndex;
      const end = markup.indexOf('<', start);
      if (end === -1) break;
      const isInTag = found.index < start;
      next.lastIndex = isInTag ? start : end;
      if (isInTag) continue;
      result += markup.slice(copied, start) + change(markup.slice(start, end));
      copied = end;
    }
    return result + markup.slice(copied);
  };
}

const frenchSpacesUntouched = ['textarea', 'pre', 'code', 'script', 'style', 'title'];
const breakableSpace = / [:;!?»%€]|[«°] |\d \d/;

/**
 * French puts a space before « : ; ! ? », inside « guillemets » and after « n° », and that space must not break a line
 * (Imprimerie nationale). Applied once to a whole page's markup, between tags only, so that no sentence has to remember it.
 */
export const frenchSpaces: (markup: string) => string = betweenTags(
  frenchSpacesUntouched,
  breakableSpace,
  unbreakable,
);

/** The same of a plain text, for what is not a page. */
export function unbreakable(text: string): string {
  if (!breakableSpace.test(text)) return text;
  return text
    .replace(/ ([:;!?»%€])/g, '\u00a0$1')
    .replace(/« /g, '«\u00a0')
    .replace(/n° (?=\d)/g, 'n°\u00a0')
    .replace(/(\d) (?=\d{3}\b)/g, '$1\u202f');
}

// A choice and a drawing hold text only, no element.
const wholeArticlesUntouched = ['textarea', 'pre', 'code', 'script', 'style', 'title', 'option', 'svg'];

/**
 * Keeps the number of an article on one line: browsers break « L2121-17 » after its hyphen. A style rather than another
 * sign, so that what is searched or copied is the number. Applied once to a whole page's markup, as `frenchSpaces` is.
 */
export const wholeArticles: (markup: string) => string = betweenTags(
  wholeArticlesUntouched,
  articleNumber,
  (text) => eachArticle(text, (article) => `<span class="nowrap">${article}</span>`),
);
