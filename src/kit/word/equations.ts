// An equation as one line of text. Its parts are kept apart, so that ½ does not become 12.
import { child, childrenNamed, valueAt, type Xml } from './xml.ts';

export function equationText(equation: Xml, isShown: (run: Xml) => boolean): string {
  const inner = (element: Xml | undefined): string => element?.children.map(textOf).join('') ?? '';
  const textOf = (element: Xml): string => {
    const part = (name: string, sign = ''): string => {
      const text = inner(child(element, name));
      return text && sign + (/^(\d+|.|\([^()]*\))$/u.test(text) ? text : `(${text})`);
    };
    const setting = (name: string): string | undefined => valueAt(element, `${element.name}Pr`, name);
    const indices = (): string => part('m:sub', '_') + part('m:sup', '^');
    const parts = (name: string, separator: string): string =>
      childrenNamed(element, name).map(textOf).join(separator);
    switch (element.name) {
      case 'w:del':
      case 'w:moveFrom':
        return '';
      case 'm:r':
        return isShown(element) ? inner(element) : '';
      case 'm:t':
      case 'w:t':
        return element.text;
      case 'm:f':
        return `(${part('m:num')}/${part('m:den')})`;
      case 'm:sSup':
      case 'm:sSub':
      case 'm:sSubSup':
        return `${part('m:e')}${indices()} `;
      case 'm:rad':
        return `${part('m:deg', '^')}√${part('m:e')} `;
      case 'm:nary':
        return `${setting('m:chr') ?? '∫'}${indices()} ${part('m:e')}`;
      case 'm:d':
        return `${setting('m:begChr') ?? '('}${parts('m:e', setting('m:sepChr') ?? '|')}${setting('m:endChr') ?? ')'}`;
      case 'm:m':
        return parts('m:mr', ' ; ');
      case 'm:mr':
      case 'm:eqArr':
        return parts('m:e', ' ; ');
      case 'm:oMathPara':
        return parts('m:oMath', '\n');
      case 'm:lim':
      case 'm:fName':
        return ` ${inner(element)} `;
      default:
        return inner(element);
    }
  };
  return textOf(equation);
}
