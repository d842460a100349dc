import { de } from '#kit/base/grammar.ts';
import { sha256 } from '#kit/base/ids.ts';
import { frenchMailWithSummary, type TranslatedMail } from '#kit/base/mail-text.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { canonicalJson } from '#kit/formats/canonical-json.ts';
import { profiles } from '../law/profiles.rules.ts';
import { type Draft, noteOf } from '../model/draft.rules.ts';
import { quorumRequired } from '../model/quorum-required.rules.ts';

/**
 * The convocation as it leaves by e-mail (L2121-10 CGCT: in writing, with what is on the agenda). French first, then English
 * in short: nobody asked the member which they read. Subject and body are plain text.
 */
export function convocationMessage(
  draft: Draft,
  /** `link`: the member's own; null for a substitute, who receives a copy (L5211-6 CGCT). */
  addresses: { readonly link: string | null; readonly page: string; readonly live: string | null },
): TranslatedMail {
  const whenFr = formatInstant(draft.plannedAt, 'fr');
  const whenEn = formatInstant(draft.plannedAt, 'en');
  const isCommittee = draft.assembly.openTo === 'members';
  const agenda = draft.items.map((item) => {
    const rule = quorumRequired(draft, item, profiles[draft.assembly.profile].rules);
    const mark = draft.notice === 'second' ? ` (${rule.says.fr}, ${rule.article})` : '';
    return `${item.rank}. ${item.titleFr}${mark}`;
  });
  const urgent =
    draft.notice === 'urgent'
      ? [
          `Convocation en urgence${isCommittee ? '' : ' (L2121-12 CGCT)'}. Motif : ${draft.urgencyReason ?? ''}`,
          '',
        ]
      : [];
  const subject = {
    fr: `Convocation : ${draft.assembly.name}, ${whenFr}`,
    en: `Notice of meeting: ${draft.assembly.name}, ${whenEn}`,
  };
  const french = [
    addresses.link === null
      ? `Suppléant(e), vous recevez la convocation à la séance « ${draft.titleFr} » ${de(draft.assembly.name)} : vous siégez si le titulaire est absent et en a prévenu le président (L5211-6 CGCT).`
      : `Vous êtes convoqué à la séance ${sittingName(draft)}.`,
    '',
    `Date : ${whenFr}`,
    `${draft.venue === 'video' ? 'En visioconférence' : 'Lieu'} : ${draft.place}`,
    ...(addresses.live === null ? [] : [`Diffusion en direct, pour le public : ${addresses.live}`]),
    '',
    ...urgent,
    ...secondSaid(draft),
    'Ordre du jour',
    ...agenda,
    '',
    ...(addresses.link === null
      ? [`Notes explicatives et pièces : ${addresses.page}`]
      : [
          'Notes explicatives, pièces, accusé de lecture et réponse, par votre lien personnel :',
          addresses.link,
          ...(isCommittee ? [] : ['', `La séance est aussi publiée ici : ${addresses.page}`]),
        ]),
  ];
  const summary = inEnglish(draft, whenEn, addresses.link === null ? 'substitute' : 'member');
  return frenchMailWithSummary(subject, french.join('\n'), summary.join('\n'), [
    addresses.link,
    isCommittee ? null : addresses.page,
  ]);
}

/** What follows « la séance ». A committee's name often starts with the title of its sittings, which is then said once. */
export function sittingName({ titleFr, assembly }: Pick<Draft, 'titleFr' | 'assembly'>): string {
  if (assembly.openTo === 'members' && assembly.name.startsWith(titleFr)) return `« ${assembly.name} »`;
  return `« ${titleFr} » ${de(assembly.name)}`;
}

/** The copy for the municipal councillors who do not sit on the council of the EPCI (L5211-40-2 CGCT). */
export function copyMessage(draft: Draft, page: string): TranslatedMail {
  const when = formatInstant(draft.plannedAt, 'fr');
  const subject = {
    fr: `Pour information, convocation : ${draft.assembly.name}, ${when}`,
    en: `For information, notice of meeting: ${draft.assembly.name}, ${formatInstant(draft.plannedAt, 'en')}`,
  };
  const french = [
    `Copie de la convocation à la séance « ${draft.titleFr} » ${de(draft.assembly.name)}, pour les conseillers municipaux des communes membres qui n’y siègent pas (L5211-40-2 CGCT).`,
    '',
    `Date : ${when}`,
    `${draft.venue === 'video' ? 'En visioconférence' : 'Lieu'} : ${draft.place}`,
    '',
    'Ordre du jour',
    ...draft.items.map((item) => `${item.rank}. ${item.titleFr}`),
    '',
    `Notes explicatives et pièces : ${page}`,
  ];
  const summary = [
    `For your information: ${draft.assembly.name} meets on ${formatInstant(draft.plannedAt, 'en')}. Explanatory notes and attachments: see the link above.`,
  ];
  return frenchMailWithSummary(subject, french.join('\n'), summary.join('\n'), [page]);
}

function inEnglish(draft: Draft, when: string, to: 'member' | 'substitute'): string[] {
  const sitting = `a meeting of ${draft.assembly.name} on ${when} (${draft.place})`;
  if (to === 'member')
    return [
      `You are invited to attend ${sitting}.`,
      'Explanatory notes, attachments, read confirmation and reply: use the personal link above.',
    ];
  return [
    `As a substitute you receive the notice for ${sitting}. You stand in if the member is away and has told the president.`,
    'Explanatory notes and attachments: see the link above.',
  ];
}

/** A second convocation says what it is; in Alsace-Moselle it must recall that no quorum is asked (L2541-4 CGCT). */
function secondSaid(draft: Draft): string[] {
  if (draft.notice !== 'second') return [];
  if (draft.assembly.openTo === 'members')
    return ['Seconde convocation, faute de quorum à la première séance.', ''];
  const { article } = profiles[draft.assembly.profile].secondRecallsQuorum;
  return [
    `Seconde convocation, faute de quorum à la première séance : sur les points repris, le conseil délibère sans condition de quorum (${article}).`,
    '',
  ];
}

/** What a reader of `FrozenAgenda.text` needs of it. */
export interface FrozenContent {
  readonly assembly: string;
  readonly sitting: { readonly fr: string; readonly en: string | null };
  readonly items: readonly (Pick<Draft['items'][number], 'rank' | 'carriedFrom'> & {
    readonly title: { readonly fr: string; readonly en: string | null };
    readonly note: string | null;
    readonly pieces: readonly { readonly name: string }[];
  })[];
}

export interface FrozenAgenda {
  /** Canonical JSON: keys sorted, no spaces. */
  readonly text: string;
  /** SHA-256 of that text in UTF-8, in lower-case hexadecimal. */
  readonly sha256: string;
}

/**
 * What the sending freezes: the date, the place, the agenda, each note and the fingerprint of each piece (L2121-10 CGCT:
 * the convocation says what is on the agenda; nothing is added afterwards). Anybody can work the fingerprint out again.
 */
export function frozenAgenda(draft: Draft): FrozenAgenda {
  const text = canonicalJson({
    assembly: draft.assembly.name,
    sitting: { fr: draft.titleFr, en: draft.titleEn },
    plannedAt: draft.plannedAt.toISOString(),
    notice: draft.notice,
    urgencyReason: draft.notice === 'urgent' ? draft.urgencyReason : null,
    venue: draft.venue,
    place: draft.place,
    items: draft.items.map((item, index) => ({
      rank: index + 1,
      title: { fr: item.titleFr, en: item.titleEn },
      object: item.object,
      rapporteur: item.rapporteur,
      subject: item.subject,
      matter: item.matterCode,
      carriedFrom: item.carriedFrom,
      ...(item.nature && { nature: item.nature, budgetSentOn: item.budgetSentOn ?? null }),
      note: noteOf(item)?.text ?? null,
      pieces: item.pieces.map((piece) => ({
        name: piece.filename,
        bytes: Number(piece.bytes),
        sha256: piece.sha256,
      })),
    })),
  });
  return { text, sha256: sha256(text) };
}
