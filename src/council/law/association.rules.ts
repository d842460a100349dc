import type { Said } from '#kit/base/i18n.ts';
import type { MajorityOf, Profile, ProfileRules, QuorumShare, Statutes, YesNo } from './profile.rules.ts';
import { videoInAssociation } from './video-law.rules.ts';

const statutes = 'loi du 1er juillet 1901, art. 1 et 5 ; statuts';
const undeclared = {
  fr: 'la loi de 1901 renvoie aux statuts sur ce point, et aucune clause n’a été saisie',
  en: 'the law of 1901 leaves this to the articles of association, and no clause has been entered',
};

/** What the statutes of an association may hold and cannot be declared here yet: substitutes, members interested, video. */
export const associationRest: Pick<
  ProfileRules,
  'substitutes' | 'substituteQuorum' | 'interestedHalf' | keyof typeof videoInAssociation
> = {
  ...videoInAssociation,
  substitutes: {
    value: 'none',
    article: statutes,
    mark: 'I',
    says: { fr: 'personne n’a de suppléant', en: 'nobody has a substitute' },
    why: undeclared,
  },
  substituteQuorum: {
    value: 'none',
    article: statutes,
    mark: 'I',
    says: {
      fr: 'cette règle ne s’applique pas, car il n’y a pas de suppléants',
      en: 'this rule does not apply, because there are no substitutes',
    },
    why: undeclared,
  },
  interestedHalf: {
    value: 'quorum',
    article: statutes,
    mark: 'I',
    says: {
      fr: 'le quorum fixé par les statuts reste exigé même si la moitié des membres sont intéressés à l’affaire',
      en: 'the quorum set by the articles of association still applies even if half of the members have an interest in the matter',
    },
    why: undeclared,
  },
};

const contract = 'loi du 1er juillet 1901, art. 1 et 5 ; statuts';

const byAnalogy: Said = {
  fr: 'la loi de 1901 renvoie aux statuts sur ce point ; si aucune clause n’est saisie, Totem applique la règle des conseils',
  en: 'the law of 1901 leaves this to the articles of association; if no clause is entered, Totem applies the rule for councils',
};
const silent: Said = {
  fr: 'la loi de 1901 renvoie aux statuts sur ce point, et aucune clause n’a été saisie',
  en: 'the law of 1901 leaves this to the articles of association, and no clause has been entered',
};

/**
 * An association's board (loi du 1er juillet 1901): its statutes are its law, one person has one vote. What is not declared
 * from them is our inference. Its colleges are the groups of its assembly.
 */
export const association: Profile = {
  name: { fr: 'association (loi de 1901)', en: 'association (law of 1901)' },
  offers: {
    fr: 'Association : les statuts fixent les règles ; une voix par personne ; collèges possibles ; pas de transmission au préfet ni de données SCDL.',
    en: 'Association: the articles of association set the rules; one vote per person; member categories are possible; nothing is sent to the préfet and there is no SCDL data.',
  },
  notice: {
    first: {
      clearDays: 5,
      article: contract,
      mark: 'I',
      says: {
        fr: 'cinq jours francs entre l’envoi et la réunion',
        en: 'five clear days between sending the notice and the meeting',
      },
      why: byAnalogy,
    },
    urgent: {
      clearDays: 1,
      article: contract,
      mark: 'I',
      says: {
        fr: 'en cas d’urgence, un jour franc ; le conseil se prononce sur l’urgence à l’ouverture',
        en: 'in an emergency, one clear day; the board decides on the urgency when the meeting opens',
      },
      why: byAnalogy,
    },
    second: {
      clearDays: 3,
      article: contract,
      mark: 'I',
      says: {
        fr: 'faute de quorum, nouvelle convocation à trois jours francs',
        en: 'if the quorum was not reached, a new meeting notice is sent three clear days ahead',
      },
      why: byAnalogy,
    },
  },
  secondRecallsQuorum: {
    value: 'not_asked',
    article: contract,
    mark: 'I',
    says: {
      fr: 'la seconde convocation n’a pas à rappeler que le quorum n’est plus exigé',
      en: 'the second meeting notice need not state that no quorum is required',
    },
    why: byAnalogy,
  },
  rules: {
    ...associationRest,
    quorum: {
      value: 'none',
      article: contract,
      mark: 'I',
      says: { fr: 'aucun quorum n’est exigé', en: 'no quorum is required' },
      why: silent,
    },
    secondConvocation: {
      value: 'without_quorum',
      article: contract,
      mark: 'I',
      says: {
        fr: 'convoqué de nouveau faute de quorum, le conseil délibère sans quorum sur les points repris',
        en: 'when reconvened for lack of a quorum, the board can decide the postponed items without a quorum',
      },
      why: byAnalogy,
    },
    proxiesPerHolder: {
      value: 1,
      article: contract,
      mark: 'I',
      says: { fr: 'un seul pouvoir par personne', en: 'one proxy per person' },
      why: byAnalogy,
    },
    proxySittings: {
      value: 3,
      article: contract,
      mark: 'I',
      says: {
        fr: 'le pouvoir vaut pour trois réunions consécutives au plus, sauf maladie constatée',
        en: 'a proxy is valid for up to three consecutive meetings, except in case of certified illness',
      },
      why: byAnalogy,
    },
    closedSessionMembers: {
      value: 3,
      article: contract,
      mark: 'I',
      says: {
        fr: 'le huis clos est demandé par trois membres ou par le président, et voté à la majorité absolue des membres présents ou représentés',
        en: 'a closed session can be requested by three members or the president, and needs an absolute majority of the members present or represented',
      },
      why: byAnalogy,
    },
    publicShare: {
      value: 4,
      article: contract,
      mark: 'I',
      says: {
        fr: 'le vote nominatif est de droit si le quart des membres présents le demande',
        en: 'a roll-call vote must be held if a quarter of the members present ask for it',
      },
      why: byAnalogy,
    },
    secretShare: {
      value: 3,
      article: contract,
      mark: 'I',
      says: {
        fr: 'le scrutin est secret si le tiers des membres présents le demande, sauf majorité par collège',
        en: 'the ballot is secret if a third of the members present ask for it, unless a majority is required in each member category',
      },
      why: byAnalogy,
    },
    nominationSecret: {
      value: 'no',
      article: contract,
      mark: 'I',
      says: {
        fr: 'une désignation se vote comme une autre décision',
        en: 'an appointment is voted on like any other decision',
      },
      why: silent,
    },
    majority: {
      value: 'all',
      article: contract,
      mark: 'I',
      says: {
        fr: 'une personne, une voix ; majorité des suffrages exprimés de tous les membres, tous collèges confondus',
        en: 'one vote per person; majority of the votes cast by all members, whatever their category',
      },
      why: silent,
    },
    castingVote: {
      value: 'no',
      article: contract,
      mark: 'I',
      says: {
        fr: 'à égalité, personne n’a de voix prépondérante : le texte n’est pas adopté',
        en: 'in a tie, nobody has a casting vote: the text is not adopted',
      },
      why: {
        fr: 'chaque personne a une seule voix, sauf si les statuts lui en donnent une seconde',
        en: 'each person has one vote, unless the articles of association give a second one',
      },
    },
    secretTie: {
      value: 'not_adopted',
      article: contract,
      mark: 'I',
      says: {
        fr: 'au scrutin secret, le partage des voix vaut rejet',
        en: 'in a secret ballot, a tie means rejection',
      },
      why: byAnalogy,
    },
    accountsTie: {
      value: 'as_any_vote',
      article: contract,
      mark: 'I',
      says: {
        fr: 'les comptes se votent comme une autre décision',
        en: 'the accounts are voted on like any other decision',
      },
      why: {
        fr: 'L1612-12 du CGCT ne concerne que les comptes publics',
        en: 'L1612-12 CGCT applies only to public accounts',
      },
    },
    silentChairTie: {
      value: 'not_adopted',
      article: contract,
      mark: 'I',
      says: {
        fr: 'à égalité, si le président de séance n’a pas voté, le texte n’est pas adopté',
        en: 'in a tie, if the chair did not vote, the text is not adopted',
      },
      why: byAnalogy,
    },
    noVoteCast: {
      value: 'not_adopted',
      article: contract,
      mark: 'I',
      says: {
        fr: 'sans aucun suffrage exprimé, le texte n’est pas adopté',
        en: 'with no vote cast, the text is not adopted',
      },
      why: byAnalogy,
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
      value: 'not_published',
      article: null,
      mark: 'I',
      says: {
        fr: 'pas de données SCDL : ce format est réservé aux délibérations des collectivités',
        en: 'no SCDL data: that format is for the resolutions of public bodies',
      },
      why: {
        fr: 'le schéma vise les collectivités ; une association n’est pas tenue de publier ses votes',
        en: 'the schema is for public bodies; an association has no duty to publish its votes',
      },
    },
    legalityControl: {
      value: 'none',
      article: contract,
      mark: 'I',
      says: {
        fr: 'ni transmission au préfet ni contrôle de légalité',
        en: 'not sent to the préfet, and no legality check',
      },
      why: {
        fr: 'le contrôle de légalité vise les actes des collectivités (L2131-1 CGCT), pas ceux d’une association',
        en: 'the legality check applies to public bodies (L2131-1 CGCT), not to associations',
      },
    },
  },
};

interface Clauses {
  readonly quorum: Readonly<Record<QuorumShare, Said>>;
  readonly majority: Readonly<Record<MajorityOf, Said>>;
  readonly castingVote: Readonly<Record<YesNo, Said>>;
}

/** The clauses that statutes may hold, in a sentence each: what the form offers is what the rules apply. */
export const statutesSay: Clauses = {
  quorum: {
    none: { fr: 'aucun quorum n’est exigé', en: 'no quorum is required' },
    quarter: {
      fr: 'le quart au moins des membres en fonction est présent',
      en: 'at least a quarter of the members in office are present',
    },
    third: {
      fr: 'le tiers au moins des membres en fonction est présent',
      en: 'at least a third of the members in office are present',
    },
    half: {
      fr: 'la moitié au moins des membres en fonction est présente',
      en: 'at least half of the members in office are present',
    },
    more_than_half: {
      fr: 'plus de la moitié des membres en fonction est présente',
      en: 'more than half of the members in office are present',
    },
  },
  majority: {
    all: {
      fr: 'majorité des suffrages exprimés de tous les membres, tous collèges confondus',
      en: 'majority of the votes cast by all members, whatever their category',
    },
    each_college: {
      fr: 'majorité des suffrages exprimés de tous les membres, et aussi dans chaque collège',
      en: 'majority of the votes cast by all members, and in each member category',
    },
  },
  castingVote: {
    yes: {
      fr: 'à égalité, la voix du président de séance l’emporte, sauf au scrutin secret',
      en: 'in a tie, the chair has the casting vote, except in a secret ballot',
    },
    no: {
      fr: 'à égalité, personne n’a de voix prépondérante : le texte n’est pas adopté',
      en: 'in a tie, nobody has a casting vote: the text is not adopted',
    },
  },
};

/** The clauses that were declared, read back from the rules they made; null where none was. */
export function statutesOf(rules: ProfileRules): Statutes | null {
  const { quorum, majority, castingVote } = rules;
  const declared = [quorum, majority, castingVote].find((one) => one.mark === 'D');
  if (!declared?.article) return null;
  return {
    quorum: quorum.mark === 'D' ? quorum.value : null,
    majority: majority.mark === 'D' ? majority.value : null,
    castingVote: castingVote.mark === 'D' ? castingVote.value : null,
    article: declared.article,
  };
}
