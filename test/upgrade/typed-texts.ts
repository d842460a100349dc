// The text that make-texts.ts types under each release. The fixtures hold it: do not change it.

/** What the page editor accepted: it refused tags and links that lead nowhere. */
export const pageText = `Calcul : 2*3*4 et 5*6, _brut_ et **sans gras**
# 1 des ventes
+ de 40 projets

3. troisième
4. quatrième
- un *tiret*
puis la suite

    en retrait, C:\\dossier\\*.txt et a\\_b
| Lot | Prix |
|---|---|
| A*B | 2*C |

Voir [la *carte*](/acteurs/carte) ou https://exemple.invalid/caf%C3%A9_a_b.
1) fin`.replaceAll('\n', '\r\n');

export const typedText = `${pageText}\r\n<b>balise</b> &amp; [a](b)`;

/** Typed in answers under release 0.7, which had neither tables nor pictures. */
export const barText = `Budget prévu, en **euros** :

| Poste | Montant |
|---|--:|
| Locaux | 12 000 |

![Plan](image:1)

| une barre seule
| et *une autre*`.replaceAll('\n', '\r\n');

export interface TypedText {
  readonly kind: 'post' | 'section' | 'note' | 'draft note' | 'answer';
  readonly path: string;
  /** The key of an answer's question. */
  readonly part?: string;
  /** The release under which the text was last changed. */
  readonly release: string;
}
