import type { Profile } from './profile.rules.ts';
import { communitySubstitutes, metropoleSubstitutes } from './substitute-law.rules.ts';
import { videoInEpci } from './video-law.rules.ts';

/** The common law of the métropoles: an EPCI convenes as a commune of 3,500 inhabitants and more (L5211-1 CGCT). */
export const epci: Profile = {
  name: { fr: 'droit commun', en: 'general law' },
  offers: {
    fr: 'Métropole, communauté urbaine (EPCI) : cinq jours francs, quorum de plus de la moitié, huis clos demandé par cinq membres.',
    en: 'Métropole, urban community (EPCI): five clear days’ notice, a quorum of more than half, and a closed session can be requested by five members.',
  },
  notice: {
    first: {
      clearDays: 5,
      article: 'L2121-12 et L5211-1 CGCT',
      mark: 'L',
      says: {
        fr: 'cinq jours francs au moins entre l’envoi et la séance',
        en: 'at least five clear days between sending the notice and the meeting',
      },
    },
    urgent: {
      clearDays: 1,
      article: 'L2121-12 al. 3 CGCT',
      mark: 'L',
      says: {
        fr: 'en cas d’urgence, le président peut abréger le délai, jamais à moins d’un jour franc ; il en rend compte à l’ouverture et le conseil se prononce',
        en: 'in an emergency the president may shorten the notice to no less than one clear day; the president explains why when the meeting opens, and the council decides',
      },
    },
    second: {
      clearDays: 3,
      article: 'L2121-17 CGCT ; CE, 16 juin 1997, n° 142691',
      mark: 'L',
      says: {
        fr: 'faute de quorum, nouvelle convocation à trois jours francs au moins',
        en: 'if the quorum was not reached, a new meeting notice is sent at least three clear days ahead',
      },
    },
  },
  secondRecallsQuorum: {
    value: 'not_asked',
    article: 'L2121-17 CGCT',
    mark: 'L',
    says: {
      fr: 'la seconde convocation n’a pas à rappeler que le quorum n’est plus exigé',
      en: 'the second meeting notice need not state that no quorum is required',
    },
  },
  rules: {
    ...metropoleSubstitutes,
    ...videoInEpci,
    quorum: {
      value: 'more_than_half',
      article: 'L2121-17 CGCT',
      mark: 'L',
      says: {
        fr: 'le conseil ne délibère que si plus de la moitié des membres en exercice sont présents, sans les pouvoirs',
        en: 'the council can take decisions only if more than half of the members in office are present, excluding proxies',
      },
    },
    secondConvocation: {
      value: 'without_quorum',
      article: 'L2121-17 al. 2 CGCT',
      mark: 'L',
      says: {
        fr: 'convoqué de nouveau faute de quorum, le conseil délibère sans quorum sur les points repris, et sur eux seuls',
        en: 'when reconvened for lack of a quorum, the council can decide the postponed items, and only those, without a quorum',
      },
    },
    interestedHalf: {
      value: 'quorum',
      article: 'L2121-17 et L2131-11 CGCT ; rép. min. n° 24626, JO Sénat, 1er mars 2007',
      mark: 'S',
      says: {
        fr: 'le quorum reste exigé même si la moitié des membres sont intéressés à l’affaire ; faute de quorum, le conseil est convoqué de nouveau',
        en: 'a quorum is still required even if half of the members have an interest in the matter; without it, the council is reconvened',
      },
    },
    proxiesPerHolder: {
      value: 1,
      article: 'L2121-20 CGCT',
      mark: 'L',
      says: {
        fr: 'un même membre ne peut être porteur que d’un seul pouvoir, écrit et révocable',
        en: 'a member may hold one proxy only, written and revocable',
      },
    },
    proxySittings: {
      value: 3,
      article: 'L2121-20 CGCT',
      mark: 'L',
      says: {
        fr: 'sauf maladie dûment constatée, le pouvoir vaut pour trois séances consécutives au plus',
        en: 'a proxy is valid for up to three consecutive meetings, except in case of certified illness',
      },
    },
    closedSessionMembers: {
      value: 5,
      article: 'L2121-18, L5211-11 CGCT',
      mark: 'L',
      says: {
        fr: 'le huis clos est demandé par cinq membres ou par le président, et voté sans débat à la majorité absolue des membres présents ou représentés',
        en: 'a closed session can be requested by five members or the president; it is decided without debate, by an absolute majority of the members present or represented',
      },
    },
    publicShare: {
      value: 4,
      article: 'L2121-21 CGCT',
      mark: 'L',
      says: {
        fr: 'le scrutin est public si le quart des membres présents le demande',
        en: 'a roll-call vote is held if a quarter of the members present ask for it',
      },
    },
    secretShare: {
      value: 3,
      article: 'L2121-21 CGCT',
      mark: 'L',
      says: {
        fr: 'le scrutin est secret si le tiers des membres présents le demande ; cette demande l’emporte sur une demande de scrutin public',
        en: 'the ballot is secret if a third of the members present ask for it; a request for a secret ballot takes priority',
      },
    },
    nominationSecret: {
      value: 'yes',
      article: 'L2121-21 CGCT',
      mark: 'L',
      says: {
        fr: 'une nomination ou une présentation se vote au scrutin secret',
        en: 'an appointment or a nomination is decided by secret ballot',
      },
    },
    majority: {
      value: 'all',
      article: 'L2121-20 CGCT',
      mark: 'L',
      says: {
        fr: 'majorité absolue des suffrages exprimés ; les abstentions ne sont pas comptées',
        en: 'absolute majority of the votes cast; abstentions are not counted',
      },
    },
    castingVote: {
      value: 'yes',
      article: 'L2121-20 CGCT',
      mark: 'L',
      says: {
        fr: 'à égalité, la voix du président de séance l’emporte, sauf au scrutin secret',
        en: 'in a tie, the chair has the casting vote, except in a secret ballot',
      },
    },
    secretTie: {
      value: 'not_adopted',
      article: 'L2121-20 CGCT',
      mark: 'S',
      says: {
        fr: 'au scrutin secret, le partage des voix vaut rejet',
        en: 'in a secret ballot, a tie means rejection',
      },
    },
    accountsTie: {
      value: 'adopted',
      article: 'L1612-12 CGCT',
      mark: 'I',
      says: {
        fr: 'les comptes sont arrêtés si aucune majorité ne s’est dégagée contre : en cas d’égalité, ils sont adoptés, sans recours à la voix prépondérante',
        en: 'the accounts are approved unless a majority votes against; in a tie they are approved, without a casting vote',
      },
      why: {
        fr: 'le cas d’un président de séance élu qui vote contre n’est pas tranché ; l’article reste à vérifier depuis la création du compte financier unique',
        en: 'the law is unclear on what happens if an elected chair votes against; the article has not been checked since the single financial account was introduced',
      },
    },
    silentChairTie: {
      value: 'not_adopted',
      article: 'L2121-20 CGCT',
      mark: 'I',
      says: {
        fr: 'à égalité, si le président de séance s’est abstenu ou n’a pas pris part, le texte n’est pas adopté',
        en: 'in a tie, if the chair abstained or took no part, the text is not adopted',
      },
      why: {
        fr: 'aucune décision de justice n’a été trouvée sur ce cas',
        en: 'no court decision was found on this point',
      },
    },
    noVoteCast: {
      value: 'not_adopted',
      article: 'L2121-20 CGCT',
      mark: 'I',
      says: {
        fr: 'si aucun suffrage n’est exprimé, le texte n’est pas adopté, même pour le vote des comptes',
        en: 'if no votes are cast, the text is not adopted, even in a vote on the accounts',
      },
      why: {
        fr: 'la loi ne prévoit pas le cas où tous les membres s’abstiennent : il n’y a ni majorité ni unanimité',
        en: 'the law is silent on a ballot where all abstain: there is neither a majority nor unanimity',
      },
    },
    fragileMargin: {
      value: 3,
      article: null,
      mark: 'I',
      says: {
        fr: 'un avertissement s’affiche quand trois départs ou moins feraient perdre le quorum',
        en: 'a warning is shown when the quorum would be lost if three or fewer members left',
      },
      why: {
        fr: 'cette marge n’est pas fixée par la loi : elle sert à vous avertir avant l’ouverture d’un point',
        en: 'this margin is not set by law: it is only used to warn you before an item is opened',
      },
    },
    blanksInScdl: {
      value: 'left_out',
      article: null,
      mark: 'I',
      says: {
        fr: 'dans les données ouvertes (SCDL), les bulletins blancs et nuls d’un scrutin secret ne sont pas comptés dans VOTE_REEL',
        en: 'in open data (SCDL), blank and spoilt ballots of a secret vote are left out of VOTE_REEL',
      },
      why: {
        fr: 'le schéma SCDL n’a de colonne ni pour les blancs ni pour les nuls et ne dit pas où les compter',
        en: 'the SCDL schema has no column for blank or spoilt ballots and does not say where to count them',
      },
    },
    legalityControl: {
      value: 'prefect',
      article: 'L2131-1 et L5211-3 CGCT',
      mark: 'S',
      says: {
        fr: 'l’acte est exécutoire une fois publié et transmis au préfet',
        en: 'a resolution takes effect once published and sent to the préfet',
      },
    },
  },
};

/** A community of communes or of agglomeration: the common law of the EPCI, and substitutes (L5211-6 CGCT). */
export const community: Profile = {
  ...epci,
  name: {
    fr: 'communauté de communes ou d’agglomération',
    en: 'communauté de communes or d’agglomération',
  },
  offers: {
    fr: 'Communauté de communes ou d’agglomération : comme une métropole, et un suppléant pour la commune qui n’a qu’un siège.',
    en: 'Communauté de communes or d’agglomération: same rules as a métropole, with a substitute for each commune that has only one seat.',
  },
  rules: { ...epci.rules, ...communitySubstitutes },
};
