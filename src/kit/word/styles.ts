// What a paragraph or a run inherits from its styles (ECMA-376 part 1, 17.7).
import { child, childrenNamed, valueAt, type Xml } from './xml.ts';

const chainMax = 30;

/** For a property such as `w:b`, which is on when it has no value. */
export function isOn(property: Xml | undefined): boolean {
  return property !== undefined && !/^(0|false|off|none)$/.test(property.attributes['val'] ?? '');
}

/** A style, then those that it is based on. */
export type Chain = readonly Xml[];

export function inherited(chain: Chain, ...path: string[]): Xml | undefined {
  for (const style of chain) {
    const found = child(style, ...path);
    if (found) return found;
  }
  return undefined;
}

/** Word stores the names of its own styles in English, whatever its language. */
export function namesOf(chain: Chain): string[] {
  return chain.map((style) => (valueAt(style, 'w:name') ?? style.attributes['styleId'] ?? '').toLowerCase());
}

export interface RunProperties {
  get(name: string): Xml | undefined;
  /** For bold, hidden and the like: each kind of style that sets one inverts it. */
  isToggled(name: string): boolean;
}

export class Styles {
  readonly #byId: ReadonlyMap<string | undefined, Xml>;
  readonly #chains = new Map<string, Chain>();
  readonly #runDefaults: Xml | undefined;
  readonly #paragraphDefault: string;

  constructor(root: Xml | undefined) {
    const styles = childrenNamed(root, 'w:style');
    this.#byId = new Map(styles.map((style) => [style.attributes['styleId'], style]));
    this.#runDefaults = child(root, 'w:docDefaults', 'w:rPrDefault', 'w:rPr');
    const normal = styles.findLast(
      ({ attributes }) =>
        attributes['type'] === 'paragraph' && /^(1|true|on)$/.test(attributes['default'] ?? ''),
    );
    this.#paragraphDefault = normal?.attributes['styleId'] ?? '';
  }

  chain(id: string | undefined): Chain {
    if (!id) return [];
    const known = this.#chains.get(id);
    if (known) return known;
    const chain: Xml[] = [];
    let style = this.#byId.get(id);
    while (style && chain.length < chainMax && !chain.includes(style)) {
      chain.push(style);
      style = this.#byId.get(valueAt(style, 'w:basedOn') ?? '');
    }
    this.#chains.set(id, chain);
    return chain;
  }

  ofParagraph(id: string): Chain {
    return this.chain(this.#byId.has(id) ? id : this.#paragraphDefault);
  }

  /** `outer` has the styles of the paragraph, then of the table. */
  ofRun(direct: Xml | undefined, outer: readonly Chain[]): RunProperties {
    const chains = [this.chain(valueAt(direct, 'w:rStyle')), ...outer];
    const styles = chains.flat();
    return {
      get: (name) =>
        child(direct, name) ?? inherited(styles, 'w:rPr', name) ?? child(this.#runDefaults, name),
      isToggled: (name) => {
        const own = child(direct, name);
        if (own) return isOn(own);
        const set = chains.flatMap((chain) => inherited(chain, 'w:rPr', name) ?? []);
        return set.length === 0 ? isOn(child(this.#runDefaults, name)) : set.filter(isOn).length % 2 === 1;
      },
    };
  }
}
