// What a column of statuses says became of an organisation. The patterns read plain words.

export const closed =
  /^(?:(?:entreprise|societe|activite|definitivement|permanently|en|is|est) )?(?:(?:ferme|cesse|radie|liquide|disparu)e?s?|dissou(?:s|te)|cessation(?: d activite)?|liquidation(?: judiciaire)?|faillite|closed(?: down)?|dead|defunct|dissolved|ceased(?: trading)?|bankrupt|liquidated|shut ?down|out of business)(?: (?:en|in|le|depuis))?[\d ]*$/;

export const bought = /^(?:rachetee?s?|rachat|acquise|acquired|bought)(?: (?:par|by|en|in) .*|[\d ]*)$/;

/** The heading of a status that is not the organisation's own. */
export const otherStatus =
  /\b(?:dossier|adhesion|membership|deal|levee|round|tour|ticket|candidature|lead|opportun\w+)\b/;

export const statusHeading = /\b(?:statut|status|situation|etat|state|devenir|outcome|sortie|exit)\b/;
