// The layout of a brochure (`brochure.ts`). It follows `brochure-parts.typ` and `dossier-figures.typ`.
#let company(it, is-last: false) = {
  let body = {
    set par(leading: 0.42em, spacing: 0.22cm)
    show heading: set text(size: 16pt)
    show heading: set block(above: 0pt, below: 0.25cm)
    grid(columns: (1.4cm, 1fr, ..it.figures.map(_ => 2.2cm)), column-gutter: 0.4cm, align: horizon, company-tile(it.profile, 1.4cm), {
      heading(level: 1, it.profile.name)
      set text(lang: it.profile.lang)
      small((it.profile.text,), size: 10pt, fill: ink)
    }, ..it.figures.map(each => align(right, company-figure(each))))
    let facts = grid(columns: (2.9cm, 1fr), column-gutter: 0.3cm, row-gutter: 0.22cm,
      ..it.facts.map(row => (par(text(size: 9pt, fill: soft, row.label)), par(text(size: 9.5pt, row.value)))).flatten())
    let charts = for each in it.charts {
      block(above: 0.3cm, below: 0.2cm, par(text(size: 9pt, weight: "bold", fill: deep, each.title)))
      drawn-columns(each.bars, true)
    }
    block(above: 0.4cm, if it.charts.len() == 0 { facts } else { grid(columns: (1fr, 6.5cm), column-gutter: 0.5cm, facts, charts) })
    block(above: 0.35cm, small((it.sources,), size: 7.5pt))
  }
  // A tall one is split, rather than leaving most of the page before it blank.
  // The last one shares its page with the closing block.
  context {
    let is-tall = measure(body, width: 21cm - 2 * margin).height > 10cm
    block(
      breakable: is-tall, sticky: is-last and not is-tall,
      width: 100%, spacing: 0.5cm, inset: (top: 0.45cm), stroke: (top: 0.6pt + line-colour), body,
    )
  }
}

#let plain-figures(items) = block(breakable: false, grid(
  columns: (1fr,) * calc.min(4, items.len()), gutter: 0.2cm, fill: wash, inset: 0.35cm,
  ..items.map(item => {
    set par(leading: 0.4em, spacing: 0.22cm)
    par(text(size: if item.value.clusters().len() > 8 and items.len() > 2 { 15pt } else { 24pt }, weight: "bold", fill: deep, item.value))
    par(text(size: 10pt, weight: "semibold", item.label))
    small((item.note,), size: 8pt)
  }),
))

#let draw(it) = {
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
  if it.kind == "company" { company(it, is-last: it == data.blocks.at(-2)) }
  if it.kind == "figures" { plain-figures(it.items) }
  if it.kind == "drawing" { drawing(it) }
  if it.kind == "ranking" { ranking(it.items, is-brief: true) }
  if it.kind == "numberedNotes" { numbered-notes(it.notes) }
  if it.kind == "data" {
    let is-long = it.blocks.any(each => each.kind == "ranking" or each.at("items", default: ()).len() > 16)
    block(breakable: is-long, spacing: 0.75cm, width: 100%, noted-data(it, for each in it.blocks { draw(each) }))
  }
  if it.kind == "table" { draw-table(it) }
  if it.kind == "paragraph" { par(text(lang: it.at("lang", default: data.lang), it.text)) }
  if it.kind in ("heading", "runs", "items") { set text(lang: it.at("lang", default: data.lang)); draw-text(it) }
}

// The issuer and the title on a band, with the photograph beside them.
#let brief-head() = {
  show title: set text(size: if data.title.len() > 32 { 22pt } else { 30pt }, weight: "bold")
  show title: set block(above: 0.45cm, below: 0.45cm)
  set text(fill: white)
  set par(leading: 0.4em, spacing: 0.55em)
  let logo = if letterhead != none { letterhead.logo }
  let cells = (
    {
      par(text(size: 13pt, weight: "semibold", data.subtitle))
      title(data.title)
      small((status, ..data.meta.map(row => row.value)).filter(it => it != none), fill: white)
    },
    if logo != none {
      pdf.artifact(box(fill: white, radius: 4pt, inset: 6pt, image(bytes(logo.bytes), format: "png", width: logo.width * 0.8pt)))
    },
    if "coverQr" in data { image(bytes(data.coverQr), format: "svg", width: 3cm, alt: "QR code") },
    if cover-picture != none {
      photo(cover-picture, width: 5.4cm, height: 3.6cm, fit: "cover")
      block(width: 5.4cm, above: 0.15cm, small((cover-picture.credit,), size: 7pt, fill: white))
    },
  ).filter(it => it != none)
  block(width: 100%, fill: deep, outset: (x: margin, top: 2.1cm), inset: (bottom: 0.8cm), below: 0.7cm,
    grid(columns: (1fr, ..(auto,) * (cells.len() - 1)), column-gutter: 0.5cm, align: horizon, ..cells))
}

#let brief-body(blocks) = {
  set heading(outlined: false, bookmarked: true)
  show heading.where(level: 1): set text(size: 15pt)
  show heading.where(level: 1): set block(above: 0.7cm, below: 0.35cm)
  for it in blocks {
    if it.kind == "keyFigures" { block(above: 0.35cm, figures(it.items)) } else if it.kind == "caption" {
      block(above: 0.35cm, below: 0.25cm, { set par(leading: 0.45em, spacing: 0.5em); par(text(weight: "semibold", noted(it))); small(it.details) })
    } else { draw(it) }
  }
}

// The blocks are scaled down where they would need a second page.
#let brief(blocks) = {
  brief-head()
  context {
    let width = 21cm - 2 * margin
    let room = 29.7cm - 2.1cm - bottom-margin - 0.8cm - measure(brief-head(), width: width).height
    let at-scale(ratio) = block(width: width / ratio, brief-body(blocks))
    let ratio = range(20, 5, step: -1).map(it => it / 20).find(it => measure(at-scale(it)).height * it <= room)
    if ratio in (1, none) { brief-body(blocks) } else { scale(ratio * 100%, origin: top + left, reflow: true, at-scale(ratio)) }
  }
}

#let brief-end = data.blocks.position(it => it.kind == "endOfBrief")
#if brief-end == none {
  if is-short { short-head() } else { cover() }
  if not data.blocks.any(it => it.at("large", default: false)) { contents() }
  for it in data.blocks { draw(it) }
} else {
  brief(data.blocks.slice(0, brief-end))
  if data.contents != none {
    block(breakable: false, above: 0.9cm, { contents(); [#metadata(none) <end-of-contents>] })
    // `here()` would move with the break, and the page numbers would never settle.
    context if data.at("cover", default: false) and query(<end-of-contents>).any(it => it.location().page() == 1) { pagebreak() }
  }
  show heading.where(level: 1): set text(size: 17pt) if not data.at("cover", default: false)
  // Short drawings that follow each other share a row.
  let is-half(it) = it.kind == "data" and it.blocks.len() == 1 and it.blocks.first().kind == "drawing" and it.blocks.first().items.len() <= 8
  for row in in-rows(data.blocks.slice(brief-end), is-half) {
    if row.len() == 1 { draw(row.first()) } else {
      block(breakable: false, spacing: 0.6cm, grid(
        columns: (1fr, 1fr), gutter: 0.2cm, fill: wash.lighten(35%), inset: 0.4cm,
        ..row.map(it => noted-data(it, drawing(it.blocks.first(), is-narrow: true), is-narrow: true)),
      ))
    }
  }
}
