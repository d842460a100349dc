import type { ProfileRules } from './profile.rules.ts';

type SubstituteRules = Pick<ProfileRules, 'substitutes' | 'substituteQuorum'>;

const nobodySubstitutes = {
  fr: 'cette règle ne s’applique pas, car il n’y a pas de suppléants',
  en: 'this rule does not apply, because there are no substitutes',
};

/** L5211-6 al. 4 CGCT, in force on 1 September 2020: the two kinds of community, and no other assembly. */
export const communitySubstitutes: SubstituteRules = {
  substitutes: {
    value: 'single_seats',
    article: 'L5211-6 al. 4 CGCT ; L273-10 et L273-12 du code électoral',
    mark: 'L',
    says: {
      fr: 'la commune qui n’a qu’un conseiller a un suppléant ; il siège avec voix délibérative quand le titulaire est absent et en a avisé le président, et reçoit les convocations',
      en: 'a commune with only one councillor has a substitute, who receives the meeting notices, and attends and votes when the member is absent and has told the president',
    },
  },
  substituteQuorum: {
    value: 'counts',
    article: 'L5211-6 al. 4 et L2121-17 CGCT',
    mark: 'I',
    says: {
      fr: 'le suppléant qui siège est compté présent ; tant qu’il siège, le pouvoir donné ou reçu par le titulaire est sans effet ; un intérêt déclaré s’applique au titulaire comme au suppléant',
      en: 'a substitute who stands in counts as present; any proxy given or held by the member is suspended meanwhile; a declared interest applies to both the member and the substitute',
    },
    why: {
      fr: 'le texte donne au suppléant la voix du titulaire, sans mentionner le quorum ni les pouvoirs ; le suppléant vote en personne, et chaque siège n’a qu’une voix',
      en: 'the law gives the substitute the member’s vote but does not mention the quorum or proxies; substitutes vote in person, and each seat has one vote',
    },
  },
};

/** A métropole: L5211-6 does not name it. */
export const metropoleSubstitutes: SubstituteRules = {
  substitutes: {
    value: 'none',
    article: 'L5211-6 al. 4 CGCT',
    mark: 'I',
    says: {
      fr: 'une métropole n’a pas de suppléants : un membre empêché donne pouvoir à un collègue',
      en: 'a métropole has no substitutes: a member who cannot attend gives a proxy to a colleague',
    },
    why: {
      fr: 'le texte consulté, en vigueur le 1er septembre 2020, ne cite que les communautés de communes et d’agglomération ; une réponse ministérielle du 14 janvier 2021 le cite sans cette restriction ; sa version actuelle reste à vérifier',
      en: 'the version of the law consulted, in force on 1 September 2020, mentions only communautés de communes and communautés d’agglomération; a ministerial answer dated 14 January 2021 quotes the law without this restriction; the current version has not been checked',
    },
  },
  substituteQuorum: {
    value: 'none',
    article: 'L5211-6 al. 4 CGCT',
    mark: 'L',
    says: nobodySubstitutes,
  },
};

/** A commune: the article is about EPCI. */
export const communeSubstitutes: SubstituteRules = {
  substitutes: {
    value: 'none',
    article: 'L2121-20 et L5211-6 CGCT',
    mark: 'L',
    says: {
      fr: 'un conseil municipal n’a pas de suppléants : un membre empêché donne pouvoir à un collègue',
      en: 'a municipal council has no substitutes: a member who cannot attend gives a proxy to a colleague',
    },
  },
  substituteQuorum: { value: 'none', article: 'L5211-6 CGCT', mark: 'L', says: nobodySubstitutes },
};
