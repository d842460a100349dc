// In a large directory, most companies have the same measures, mostly unknown.
import type { Measure } from '../metrics/measure.rules.ts';

type Measures = Partial<Record<string, Measure>>;

/** A function that gives equal measures which it saw before, in place of those given. It may change the object that it is given. */
export function measureSharer(): (measures: Measures) => Measures {
  const [single, whole] = [new Map<string, Measure | undefined>(), new Map<string, Measures>()];
  return (measures) => {
    let [key, hasSource] = ['', false];
    for (const fact in measures) {
      const own = measures[fact];
      hasSource ||= own?.sources !== undefined;
      if (own?.sources) continue;
      const text = JSON.stringify(own);
      measures[fact] = single.getOrInsert(text, own);
      key += fact + text;
    }
    return hasSource ? measures : whole.getOrInsert(key, measures);
  };
}
