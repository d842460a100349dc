import { epci } from './epci.rules.ts';
import type { Profile } from './profile.rules.ts';
import { communeSubstitutes } from './substitute-law.rules.ts';
import { videoInCommune } from './video-law.rules.ts';

/** A municipal council of 3,500 inhabitants and more: the common law at its source, three members for a closed session. */
export const commune: Profile = {
  ...epci,
  name: { fr: 'commune de 3 500 habitants et plus', en: 'commune of 3,500 inhabitants or more' },
  offers: {
    fr: 'Commune de 3 500 habitants et plus : cinq jours francs, quorum de plus de la moitié, huis clos demandé par trois membres.',
    en: 'Commune of 3,500 inhabitants or more: five clear days’ notice, a quorum of more than half, and a closed session can be requested by three members.',
  },
  notice: { ...epci.notice, first: { ...epci.notice.first, article: 'L2121-12 CGCT' } },
  rules: {
    ...epci.rules,
    ...communeSubstitutes,
    ...videoInCommune,
    closedSessionMembers: {
      value: 3,
      article: 'L2121-18 CGCT',
      mark: 'L',
      says: {
        fr: 'le huis clos est demandé par trois membres ou par le maire, et voté sans débat à la majorité absolue des membres présents ou représentés',
        en: 'a closed session can be requested by three members or the mayor; it is decided without debate, by an absolute majority of the members present or represented',
      },
    },
    legalityControl: {
      value: 'prefect',
      article: 'L2131-1 CGCT',
      mark: 'S',
      says: epci.rules.legalityControl.says,
    },
  },
};

/** Below 3,500 inhabitants, three clear days are enough (L2121-11 CGCT, as a report of the Senate quotes it). */
export const communeUnder3500: Profile = {
  ...commune,
  name: { fr: 'commune de moins de 3 500 habitants', en: 'commune under 3,500 inhabitants' },
  offers: {
    fr: 'Commune de moins de 3 500 habitants : trois jours francs, quorum de plus de la moitié, huis clos demandé par trois membres.',
    en: 'Commune with fewer than 3,500 inhabitants: three clear days’ notice, a quorum of more than half, and a closed session can be requested by three members.',
  },
  notice: {
    ...commune.notice,
    first: {
      clearDays: 3,
      article: 'L2121-11 CGCT',
      mark: 'S',
      says: {
        fr: 'trois jours francs au moins entre l’envoi et la séance',
        en: 'at least three clear days between sending the notice and the meeting',
      },
    },
    urgent: {
      clearDays: 1,
      article: 'L2121-11 CGCT',
      mark: 'S',
      says: {
        fr: 'en cas d’urgence, le maire peut abréger le délai, jamais à moins d’un jour franc ; il en rend compte à l’ouverture et le conseil se prononce',
        en: 'in an emergency the mayor may shorten the notice to no less than one clear day; the mayor explains why when the meeting opens, and the council decides',
      },
    },
  },
};

const uncounted = {
  fr: 'le texte dit « trois jours au moins », sans préciser « francs » : Totem compte des jours francs par prudence ; l’effet de L2121-12 sur les communes de 3 500 habitants et plus reste à confirmer',
  en: 'the law says "at least three days" without specifying clear days: Totem counts clear days to be safe; the effect of L2121-12 on communes of 3,500 inhabitants or more is still to be confirmed',
};

/** Strasbourg, Metz: local law where L2541-1 to -7 CGCT differ, the common law for all the rest. */
export const alsaceMoselle: Profile = {
  name: { fr: 'Alsace-Moselle', en: 'Alsace-Moselle' },
  offers: {
    fr: 'Alsace-Moselle (L2541-2 à L2541-7 du CGCT) : trois jours, la veille en cas d’urgence ; le reste comme en droit commun.',
    en: 'Alsace-Moselle (L2541-2 to L2541-7 CGCT): three days’ notice, or notice the day before if urgent. Otherwise, the general rules apply.',
  },
  notice: {
    first: {
      clearDays: 3,
      article: 'L2541-2 CGCT',
      mark: 'I',
      says: {
        fr: 'trois jours au moins avant la séance ; par prudence, Totem compte des jours francs',
        en: 'at least three days before the meeting; counted as clear days, to be safe',
      },
      why: uncounted,
    },
    urgent: {
      clearDays: 0,
      article: 'L2541-2 CGCT',
      mark: 'I',
      says: {
        fr: 'en cas d’urgence, la veille au plus tard',
        en: 'in an emergency, the day before at the latest',
      },
      why: {
        fr: '« la veille » désigne le jour qui précède la séance, quelle que soit l’heure',
        en: '"the day before" means the day preceding the meeting, at any time of day',
      },
    },
    second: {
      clearDays: 3,
      article: 'L2541-4 CGCT',
      mark: 'I',
      says: {
        fr: 'nouvelle convocation, à trois jours francs par analogie ; elle rappelle que le quorum n’est plus exigé',
        en: 'a new meeting notice, with three clear days by analogy; it states that no quorum is required',
      },
      why: {
        fr: 'le second alinéa de L2121-17 ne s’applique pas ici et L2541-4 ne fixe pas de délai',
        en: 'the second paragraph of L2121-17 does not apply here and L2541-4 sets no notice period',
      },
    },
  },
  secondRecallsQuorum: {
    value: 'must',
    article: 'L2541-4 CGCT',
    mark: 'L',
    says: {
      fr: 'la seconde convocation rappelle expressément que le quorum n’est plus exigé',
      en: 'the second meeting notice must state that no quorum is required',
    },
  },
  rules: {
    ...epci.rules,
    secondConvocation: {
      value: 'without_quorum',
      article: 'L2541-4 1° CGCT',
      mark: 'L',
      says: {
        fr: 'convoqué une seconde fois sur le même objet, le conseil délibère sans quorum',
        en: 'when convened a second time on the same subject, the council can decide without a quorum',
      },
    },
    interestedHalf: {
      value: 'without_quorum',
      article: 'L2541-4 2° CGCT',
      mark: 'L',
      says: {
        fr: 'la moitié des membres ou plus sont intéressés à l’affaire : le conseil délibère quel que soit le nombre des présents',
        en: 'if half of the members or more have an interest in the matter, the council can decide whatever the number present',
      },
    },
  },
};
