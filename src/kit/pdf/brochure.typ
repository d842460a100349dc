// The layout of a brochure (`brochure.ts`). It follows `brochure-parts.typ`.
#if is-short { short-head() } else { cover() }

#if not data.blocks.any(it => it.at("large", default: false)) { contents() }
#for it in data.blocks {
  if it.kind == "keyFigures" and it.large {
    large-figures(it.items)
    contents()
    // Three rows of figures and the contents fill most of a page.
    if it.items.len() > 4 { pagebreak(weak: true) }
  }
  if it.kind == "keyFigures" and not it.large { block(breakable: it.items.len() > 4, above: 0.5cm, figures(it.items)) }
  if it.kind == "panels" { block(above: 0.6cm, panels(it.items)) }
  if it.kind == "steps" { steps(it.items) }
  if it.kind == "stories" { stories(it.items) }
  if it.kind == "contact" { contact(it) }
  if it.kind == "charts" { charts(it.charts) }
  if it.kind == "caption" { caption(it) }
  if it.kind == "profiles" { profiles(it.items) }
  if it.kind == "timeline" { timeline(it.items) }
  if it.kind == "map" { map(it) }
  if it.kind == "foreword" { foreword(it) }
  if it.kind == "notes" { notes(it) }
  if it.kind == "table" { draw-table(it) }
  if it.kind in ("heading", "runs", "items") { set text(lang: it.at("lang", default: data.lang)); draw-text(it) }
}
