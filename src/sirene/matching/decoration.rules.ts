// What lists write around a name. Patterns apply to lower-case text without accents, punctuation still in place.

const anyOf = (text: string) =>
  `(?:${text
    .trim()
    .split(/\s*\n\s*/)
    .join('|')})`;

const streets = 'rue|av|ave|avenue|bd|bld|boulevard|chemin|allee|impasse|route|rte|quai|cours|place|square';

/** From one of these to the end of the cell, nothing is the name. */
const endings = new RegExp(
  `(?<=\\w.*)(?<![a-z0-9])${anyOf(String.raw`
    (?:au|a|avec un) capital\b
    capital(?: social)?(?: de| ?:)? ?\d
    (?:r\.?c\.?s|siren|siret|rna|n° ?tva|tva intra\w*|code (?:ape|naf)|immatriculee?)\b
    (?:ape|naf) ?:? ?\d\d
    \d{1,4} ?(?:bis|ter)?,? (?:${streets})\b
    (?:za|zi|zac|zae|zone (?:industrielle|artisanale|d'activites?)|parc d'activites?|lieu-dit) \w
    (?:bp|cs|b\.p\.) ?\d
    (?:tel|tph|telephone|fax|mob|e-?mail|mail|courriel|contact|site web) ?[.:]
    c/o\b
    (?:filiale|membre|marque|spin-?off) d[eu']
    (?:representee?|portee?|rachetee?|hebergee?|dirigee?|fondee?) par\b
    a l'attention d
  `)}.*`,
  's',
);

/** These are removed wherever they stand. */
const insertions = new RegExp(
  `(?<![a-z0-9])${anyOf(String.raw`
    [\w.+-]+@[\w-]+\.[a-z.]{2,}
    (?<=\w.*\s\(?)(?:https?://|www\.)[^\s)]+
    (?:\+33 ?|0)\d(?:[ .-]?\d\d){4}
    \d{3} ?\d{3} ?\d{3}(?: ?\d{5})?
    \d{1,4}[/.-]\d\d[/.-]\d{2,4}
    (?:societe |ste )?(?:par actions? simplifiees?|a responsabilite limitee|en nom collectif|d'economie mixte|d'exercice liberal)
    (?:societe |ste )?cooperative (?:d'interet collectif|(?:ouvriere )?de production|et participative)
    (?:au|a) capital(?: social)? (?:variable|(?:de )?\d[\d .,]*(?:k?€|euros?|eur)?)
    (?:depuis|since|est\.|(?:creee?|fondee?|fermee?|radiee?) en|mars|mai|[tsq][1-4]) (?:19|20)\d\d
    \d+ (?:salaries?|employes?|etp|personnes)
    f-(?=\d{5})\d+
    (?<=\w.*)(?:agence|antenne|site|bureau|etablissement) (?:de|du)(?= )
    societe (?:civile(?: immobiliere| professionnelle| de moyens)?|a mission|en commandite(?: simple| par actions)?)
    groupement d'interet (?:economique|public)
    (?:entreprise|entrepreneur) individuel(?:le)?
    (?:auto|micro)[ -]?entrepr(?:eneur|ise)
    a (?:associe unique|but non lucratif|conseil d'administration|directoire(?: et conseil de surveillance)?)
    (?:declaree|reconnue d'utilite publique|(?:regie par la |de )?loi (?:de |du 1er juillet )?190[18])
    (?:s[. ]+a[. ]+r[. ]+l|e[. ]+u[. ]+r[. ]+l|s[. ]+a[. ]+s(?:[. ]+u)?|s[. ]+c[. ]+o[. ]+p|s[. ]+c[. ]+i[. ]+c)\.?
    (?:hall|stand|salle|bureau|bat|batiment|etage|lot|box|table|booth|dossier|ref|id|no|n°|num|page|p|ligne|promo|promotion|saison|vague|edition|cedex)[ .:°#]*(?:n° ?)?[a-z]?[ -]?\d+[a-z]?
    (?:hall|stand|salle|bat|batiment|pavillon)\.? [a-z]
    (?<=\w.*)(?:en (?:liquidation|redressement)(?: judiciaire| amiable)?|en cours(?: de \w+)?|en (?:creation|sommeil|attente))
    (?<=\w.*)a (?:verifier|confirmer|relancer|contacter|rappeler|completer|supprimer|revoir)
    (?<=\w.*)(?:siege social|site officiel|page d'accueil|mentions legales)
  `)}(?![a-z0-9])`,
  'g',
);

const listNumber =
  /^\W*(?:(?:n[°o]|#) ?\d+\W*|(?:\d{1,4}(?:\.\d+)*|[ivx]{1,4})(?: ?[)\]:/°]|\. | ?[-–—] |\t)|\d{1,4}[.-](?=[a-z]{3})|[a-z]\)) */;
const label =
  /^\W*(?:nom|name|raison sociale|denomination|structure|organisme|entreprise|company|objet|tr|re|fwd?) ?: */;
const fileEnding = /\.(?:pdf|docx?|xlsx?|pptx?|csv|png|jpe?g|svg|zip)\s*$/;
const wholeAddress =
  /^\W*(?:https?:\/\/)?(?:www\.)?([\w'&-]+)\.(?:fr|com|org|net|io|eu|ai|co|tech|coop|app)\/?\W*$/;

/** The text without what is certainly not a name; a removed passage leaves a separator. */
export function withoutDecoration(text: string): string {
  return text
    .replace(/^https?:\/\/|^www\./, '')
    .replace(fileEnding, '')
    .replace(label, '')
    .replace(listNumber, '')
    .replace(wholeAddress, '$1')
    .replaceAll('_', ' ')
    .replace(insertions, ' | ')
    .replace(endings, '');
}

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/** Words of notes and labels. They are dropped at either end of a name, and a passage made only of them is no name. */
export const noteWords = words(`
  adherent adherente adherents membre membres nouveau nouvel nouvelle new ancien ancienne old laureat laureate laureats
  finaliste candidat candidate exposant exposante partenaire sponsor client cliente fournisseur prospect participant invite
  beneficiaire porteur incube incubee labellise labellisee startup scaleup pme tpe eti entreprise company firme
  siege hq filiale antenne etablissement secondaire principal cedex accueil homepage officiel linkedin wikipedia facebook
  radie radiee ferme fermee cesse cessee dissoute liquidee inactif inactive actif doublon copie copy bis ok nc tbc
  confirme valide paye relance urgent logo v1 v2 v3 final tm promo promotion edition cohorte
  deeptech medtech fintech cleantech greentech edtech healthtech agritech foodtech saas b2b b2c
  dep dept dpt archive archivee janvier fevrier avril juin juillet aout septembre octobre novembre decembre
`);

/** Words that people add to a name, and that many names also hold. */
export const addedWords = words(
  'groupe group holding international lab labs solutions technologies techno tech',
);

/** Introduces another name of the same organisation. */
export const otherNameMark =
  /(?<=\w.*)(?<![a-z0-9])(?:ex|anciennement|anc\.|formerly|devenue?|alias|aka|dite?|nom commercial|enseigne)(?![a-z0-9])[ :.-]*/;

/** A passage that names somebody else: a person, or the parent company. */
export const aboutAnother = /^\s*(?:m\.|mr|mme|mlle|dr|monsieur|madame|groupe|group|chez|via)\s/;
