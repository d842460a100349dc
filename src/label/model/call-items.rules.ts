import type { Said } from '#kit/base/i18n.ts';
import type { CallContent } from './call-content.rules.ts';

/** Something that the call asks for, by its key: what a waiver, a request or a missing item is about. */
export interface CallItem {
  readonly kind: 'criterion' | 'question' | 'indicator' | 'piece';
  readonly key: string;
  readonly name: Said;
  /** Where the team fills it in, below `/candidatures/:slug`. */
  readonly path: string;
}

/** Everything a call asks for, criterion by criterion, then its pieces. */
export function callItems(call: CallContent): readonly CallItem[] {
  return [
    ...call.criteria.flatMap(({ key, name, questions }): CallItem[] => [
      {
        kind: 'criterion',
        key,
        name: { fr: `${key}. ${name.fr}`, en: `${key}. ${name.en}` },
        path: '/dossier',
      },
      ...questions.map(
        (one): CallItem => ({
          ...{ kind: 'question', key: one.key, name: one.ask },
          path: `/dossier/questions/${one.key}`,
        }),
      ),
      ...call.indicators
        .filter((one) => one.criterion === key)
        .map(
          (one): CallItem => ({
            ...{ kind: 'indicator', key: one.key, name: one.name },
            path: `/dossier/chiffres#chiffre-${one.key}`,
          }),
        ),
    ]),
    ...call.pieces.map(
      ({ slot, name }): CallItem => ({
        ...{ kind: 'piece', key: slot, path: `/dossier/pieces#${slot}` },
        name: { fr: `Pièce : ${name.fr}`, en: `Document: ${name.en}` },
      }),
    ),
  ];
}
