// What a column of statuses says became of an organisation. The patterns read plain words.

export const closed =
  /^(?:(?:entreprise|societe|activite|definitivement|permanently|en|is|est) )?(?:(?:ferme|cesse|radie|liquide|disparu)e?s?|dissou(?:s|te)|cessation(?: d activite)?|liquidation(?: judiciaire)?|faillite|closed(?: down)?|dead|defunct|dissolved|ceased(?: trading)?|bankrupt(?:cy)?|liquidated|shut ?down|out of business)(?: (?:en|in|le|depuis))?[\d ]*$/;

const bought =
  /^(?:rachetee?s?|rachat|acquise|absorbee?|(?:was )?acquired|acquisition|bought|buyout)(?: (?:par|by|en|in) .*|[\d ]*)$/;

/** The heading of a status that is not the organisation's own. */
export const otherStatus =
  /\b(?:dossier|adhesion|membership|deal|levee|round|tour|ticket|candidature|lead|opportun\w+)\b/;

const statusHeading = /\b(?:statut|status|situation|etat|state|devenir|outcome|sortie|exit)\b/;

/** The heading of a company's latest deal, which may be its bankruptcy or its sale. */
const dealHeading = /\b(?:financement|funding|round|tour|levee|deal|stade)\b/;
const bankrupt = /faillite|bankrupt|liquidation|out of business/;
/** As in "N/A BANKRUPTCY" and "€90.0m ACQUISITION". */
const leadingAmount = /^(?:n a|[a-z]{0,3} ?\d[\d ]*[kmb]?) /;

export function mayGiveStatus(heading: string): boolean {
  return statusHeading.test(heading) || dealHeading.test(heading);
}

/** What a cell says became of its organisation. A deal or a membership that is "closed" says nothing of it. */
export function outcomeIn(heading: string, cell: string): 'closed' | 'bought' | null {
  const status = cell.replace(leadingAmount, '');
  const isOwn = statusHeading.test(heading) && !otherStatus.test(heading);
  if (closed.test(status) && (isOwn || bankrupt.test(status))) return 'closed';
  return bought.test(status) && (isOwn || dealHeading.test(heading)) ? 'bought' : null;
}
