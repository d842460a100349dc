// The blocks of a designed document (`block-data.ts`). It follows `designed-text.typ`.
#let note-mark(number, fill: soft) = if number != none {
  link(note-label(number), text(size: 8pt, weight: "regular", fill: fill, "\u{a0}[" + str(number) + "]"))
}

#let figures(items) = {
  let is-wordy = items.any(item => item.note.len() > 60 or item.value.clusters().len() > 10)
  let columns = if items.len() == 4 and is-wordy { 2 } else if items.len() <= 4 { items.len() } else { 3 }
  let length = columns * calc.max(0, ..items.map(item => item.value.clusters().len()))
  let card(item) = grid.cell(breakable: false, fill: wash, inset: 0.4cm, {
    set par(leading: 0.4em, spacing: 0.24cm)
    par(text(size: if length > 48 { 15pt } else if length > 30 { 19pt } else { 25pt }, weight: "bold", fill: deep, item.value))
    v(0.06cm)
    par(text(size: 10.5pt, weight: "semibold", item.label) + note-mark(item.number))
    small(item.note, size: 8.5pt)
  })
  if items.len() > 0 { grid(columns: (1fr,) * columns, gutter: 0.2cm, ..items.map(card)) }
}

// A logo, a portrait or initials. A post that is vacant has only an outline.
#let tile(item, side, radius: 4pt) = {
  let frame = box.with(width: side, height: side, radius: radius)
  let initials(fill) = align(center + horizon, text(size: side * 0.4, weight: "bold", fill: fill, item.initials))
  let picture(fit) = image(item.image.file, width: 100%, height: 100%, fit: fit)
  pdf.artifact(if item.image == none {
    if item.initials == "?" { frame(stroke: (paint: soft, dash: "dashed"), initials(soft)) } else { frame(fill: rgb(item.colour), initials(white)) }
  } else if item.image.isCropped { frame(clip: true, picture("cover")) } else { frame(stroke: 0.6pt + line-colour, inset: side / 12, picture("contain")) })
}

#let profile-text(item, size: 9pt, fill: soft) = { set text(lang: item.lang); small(item.text, size: size, fill: fill) }

// As wide as the page: the rank, the tile or a stripe, the texts and the figures, then the other facts.
#let profile-row(item, has-heading) = {
  let is-brief = item.rank != none or item.facts.len() == 0 and item.hasTile
  set par(leading: 0.38em, spacing: if is-brief { 0.18cm } else { 0.24cm })
  let texts = {
    let name = text(size: if is-brief { 11.5pt } else { 13pt }, weight: "bold", fill: if is-brief { ink } else { deep }, item.name)
    show heading: it => block(above: 0pt, below: 0.24cm, it.body)
    if has-heading { heading(level: 1, item.name) } else { par(name + if is-brief { h(3pt) + text(size: 9pt, fill: deep, " " + item.detail) }) }
    if not is-brief { small(item.detail) }
    if is-brief { profile-text(item, size: 8.5pt) } else if item.hasTile { profile-text(item, size: 10pt, fill: ink) }
  }
  let figure-of(it) = align(right, {
    par(text(size: if it.text.clusters().len() > 12 { 9pt } else { 12.5pt }, weight: "bold", fill: deep, it.text))
    small(it.label, size: 8pt)
  })
  let before = (if item.rank != none { box(width: 0.45cm, text(weight: "bold", fill: soft, str(item.rank))) }, if item.hasTile { tile(item, if is-brief { 0.85cm } else { 1.3cm }) }).filter(it => it != none)
  let fact(it) = { small(it.label, size: 8pt); small(it.text, size: 9.5pt, fill: ink) }
  let frame = if item.hasTile { (stroke: (top: 0.6pt + line-colour), inset: (y: if is-brief { 0.15cm } else { 0.3cm }), spacing: 0pt) } else {
    (stroke: (left: 3pt + rgb(item.colour)), inset: (left: 0.35cm, y: 1pt), spacing: 0.55cm)
  }
  block(breakable: item.isLong, width: 100%, ..frame, {
    block(sticky: item.isLong, grid(
      columns: (..before.map(_ => auto), 1fr, ..item.figures.map(_ => 2.4cm)), column-gutter: 0.25cm, align: if item.hasTile { horizon } else { top },
      ..before, texts, ..item.figures.map(figure-of),
    ))
    if not is-brief and not item.hasTile { profile-text(item, size: 10pt, fill: ink) }
    if item.facts.len() > 0 {
      set par(spacing: 0.17cm)
      block(above: 0.28cm, fill: wash, radius: 3pt, inset: 0.25cm, width: 100%, {
        let short = item.facts.filter(it => not it.isWide)
        if short.len() > 0 { grid(columns: (1fr,) * 3, gutter: 0.28cm, ..short.map(fact)) }
        for it in item.facts.filter(it => it.isWide) { block(above: 0.28cm, fact(it)) }
      })
    }
  })
}

// Two to a row. With facts, it has a border.
#let profile-card(item, has-border) = grid.cell(breakable: item.isLong, ..if has-border { (stroke: 0.6pt + line-colour, inset: 0.4cm) }, {
  set par(leading: 0.4em, spacing: 0.2cm)
  let texts = {
    par(text(size: if item.hasTile { 12.5pt } else { 10.5pt }, weight: "bold", item.name))
    small(item.detail, fill: deep)
    small(if item.badge != "" { strong(item.badge) }, fill: deep)
    if not has-border { profile-text(item) }
  }
  if item.hasTile { grid(columns: (1.8cm, 1fr), column-gutter: 0.35cm, align: horizon, tile(item, 1.8cm), texts) } else { texts }
  if has-border {
    set par(spacing: 0.3cm)
    profile-text(item, size: 10pt, fill: ink)
    small(..item.facts.filter(it => it.line != "").map(it => text(weight: "semibold", it.line)), fill: deep)
  }
})

#let portrait(item) = grid.cell(breakable: false, align: center, {
  set par(leading: 0.4em, spacing: 0.2cm)
  block(tile(item, 1.9cm, radius: 50%))
  par(text(weight: "bold", item.name))
  small(item.detail, fill: deep)
  profile-text(item)
})

#let profiles(it) = if it.layout == "rows" { for item in it.items { profile-row(item, it.hasHeadings) } } else if it.layout == "portraits" {
  grid(columns: (1fr,) * if it.items.len() == 4 { 4 } else { 3 }, gutter: 0.5cm, ..it.items.map(portrait))
} else {
  let has-border = it.items.any(item => item.facts.len() > 0)
  grid(columns: (1fr, 1fr), gutter: 0.45cm, ..it.items.map(item => profile-card(item, has-border)))
}

// With `sticky`, the last piece stays with the caveat.
#let drawing(pieces, sticky: false) = for (rank, it) in pieces.enumerate(start: 1) {
  let shapes = block(width: 100%, height: it.height * 1pt, for shape in it.shapes { draw-shape(shape) })
  block(breakable: false, sticky: sticky and rank == pieces.len(), spacing: if it.alt == "" { 0pt } else { 8pt },
    if it.alt == "" { shapes } else { figure(alt: it.alt, numbering: none, shapes) })
}

#let block-content(it, sticky: false) = {
  if it.kind == "figures" { figures(it.items) }
  if it.kind == "profiles" { profiles(it) }
  if it.kind == "tables" { for each in it.tables { written-table(each) } }
  if it.kind == "drawing" { drawing(it.pieces, sticky: sticky) }
  if it.kind == "picture" {
    let picture = block(breakable: false, {
      block(radius: 4pt, clip: true, photo(it.picture, width: it.width * 1pt))
      if it.credit != "" { block(above: 0.2cm, small(it.credit, size: 7.5pt)) }
    })
    if it.beside == none { align(center, picture) } else {
      block(breakable: it.beside.at("pieces", default: ()).len() > 3, grid(columns: (it.width * 1pt, 1fr), column-gutter: it.gap * 1pt, picture, block-content(it.beside)))
    }
  }
}

// The title, and the line that says what is counted.
#let block-head(it, is-narrow) = {
  set par(leading: 0.38em, spacing: 0.26cm)
  let mark = note-mark(it.number)
  if it.title != "" { par(text(size: if is-narrow or it.isBare { 11pt } else { 13pt }, weight: "bold", fill: deep, it.title) + if it.caption == "" { mark }) }
  if it.caption != "" { par(text(size: if is-narrow { 8pt } else { 9pt }, fill: soft, it.caption) + mark) }
}

// Neighbours share `head-height`, so that their drawings start together.
#let block-body(it, is-narrow: false, head-height: auto) = {
  if it.title + it.caption != "" { block(sticky: not it.isBare, above: 0pt, below: 0.35cm, height: head-height, block-head(it, is-narrow)) }
  block-content(it.content, sticky: it.caveat != "")
  if it.caveat != "" {
    block(above: 0.3cm, stroke: (left: 2pt + own), inset: (left: 5pt, y: 1.5pt), small(it.caveat, size: if is-narrow { 8pt } else { 9pt }, fill: ink))
  }
  if it.note != "" { block(above: 0.25cm, small(it.note, size: 7.5pt)) }
}

// A tall picture goes to the top or the foot of a page, and the text fills the rest.
#let draw-block(it) = {
  let whole = block(above: if it.isBare or it.title == "" { 0.45cm } else { 0.75cm }, below: 0.5cm, width: 100%, block-body(it))
  if it.content.at("isTall", default: false) { place(auto, float: true, clearance: 0.8cm, align(left, whole)) } else { whole }
}

#let block-row(it) = block(breakable: false, spacing: 0.5cm, context {
  let height = calc.max(..it.parts.map(one => measure(block-head(one, true), width: it.width * 1pt).height))
  grid(
    columns: (1fr,) * it.parts.len(), gutter: it.gap * 1pt, fill: wash.lighten(35%), inset: it.inset * 1pt,
    ..it.parts.map(one => block-body(one, is-narrow: true, head-height: height)),
  )
})

// Each panel is one cell, so that it is read whole. Their dark tops take the height of the tallest.
#let panels(items) = layout(size => {
  let width = (size.width + 0.2cm) / items.len() - 0.2cm
  let head(it, height) = block(width: width, height: height, fill: deep, inset: 0.35cm, below: 0pt, {
    set text(fill: white)
    set par(leading: 0.4em, spacing: 0.25cm)
    par(text(size: 13pt, weight: "bold", it.title))
    small(it.caption, fill: white)
    for item in it.content.items {
      v(0.15cm)
      if height != auto and it.caption != "" { v(1fr) }
      par(text(size: if item.value.clusters().len() > 8 { 17pt } else { 27pt }, weight: "bold", item.value))
      par(text(size: 10pt, weight: "semibold", item.label) + note-mark(item.number, fill: white))
      small(item.note, size: 8pt, fill: white)
    }
  })
  let body(groups) = block(inset: 0.35cm, above: 0pt, for group in groups {
    set par(leading: 0.4em, spacing: 0.26cm)
    small(group.caveat, size: 8.5pt, fill: alert)
    for item in group.content.items {
      if group.content.kind == "profiles" { par(text(size: 9.5pt, weight: "bold", item.name) + text(size: 8pt, fill: soft, "\n" + item.detail)) } else {
        par[#text(size: 11.5pt, weight: "bold", fill: deep, item.value) #text(size: 9pt, item.label)#note-mark(item.number)#text(size: 8pt, fill: soft, if item.note != "" { "\n" + item.note })]
      }
    }
  })
  let height = calc.max(..items.map(it => measure(head(it.first(), auto)).height))
  grid(columns: (width,) * items.len(), gutter: 0.2cm, fill: wash, ..items.map(it => head(it.first(), height) + body(it.slice(1))))
})
