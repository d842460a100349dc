import { type AreaState, areaNames, hasArea } from '#kit/context/areas.ts';

const mark = / <!-- (\w+) -->$/;

/** A guide without what concerns an area that is off. `<!-- events -->` ends a line, or the heading of a whole section. */
export function guideText(markdown: string, state: AreaState): string {
  const isKept = (line: string): boolean => {
    const area = areaNames.find((name) => name === mark.exec(line)?.[1]);
    return !area || hasArea(state, area);
  };
  return markdown
    .split(/^(?=## )/m)
    .map((section) => section.split('\n'))
    .filter(([heading = '']) => isKept(heading))
    .map((lines) =>
      lines
        .filter(isKept)
        .map((line) => line.replace(mark, ''))
        .join('\n'),
    )
    .join('');
}
