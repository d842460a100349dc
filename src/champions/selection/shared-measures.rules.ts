// In a large directory, most companies have the same measures, mostly unknown.
import type { Measure } from '../metrics/measure.rules.ts';

type Measures = Partial<Record<string, Measure>>;

function hasSameValues<Value extends object>(a: Value, b: Value): boolean {
  for (const key in a) if (a[key] !== b[key]) return false;
  for (const key in b) if (!(key in a)) return false;
  return true;
}

/** A function that gives equal measures which it saw lately, in place of those given. It may change the object that it is given. */
export function measureSharer(): (measures: Measures) => Measures {
  const lastByFact: Measures = {};
  let lastWithoutSource: Measures = {};
  return (measures) => {
    let hasSource = false;
    for (const fact in measures) {
      const [own, last] = [measures[fact], lastByFact[fact]];
      if (own?.sources) hasSource = true;
      else if (own && last && hasSameValues(own, last)) measures[fact] = last;
      else lastByFact[fact] = own;
    }
    if (hasSource) return measures;
    if (!hasSameValues(measures, lastWithoutSource)) lastWithoutSource = measures;
    return lastWithoutSource;
  };
}
