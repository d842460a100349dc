// What `brochure.typ` and `dossier.typ` share. It receives data only (sys.inputs.document, JSON), and never evaluates a text.
#let data = json(bytes(sys.inputs.document))
#let at = data.at

#let ink = rgb("#12232b")
#let soft = rgb("#41545d")
#let line-colour = rgb("#d5dddf")
#let alert = rgb("#a8330f")
#let wash = rgb(data.colours.wash)
#let deep = rgb(data.colours.deep)
#let bar-colour = rgb(data.colours.bar)
// For decoration only: it may be too pale for text.
#let own = rgb(data.at("colour", default: data.colours.accent))
#let status = data.at("status", default: none)
#let letterhead = data.at("letterhead", default: none)
#let cover-picture = data.at("coverPicture", default: none)
#let is-short = data.at("isShort", default: false)
#let margin = 2cm
#let bottom-margin = 2.4cm
#let ends-with-contact = data.blocks.any(it => it.kind == "contact")

#set document(
  title: data.title,
  date: datetime(year: at.at(0), month: at.at(1), day: at.at(2), hour: at.at(3), minute: at.at(4), second: at.at(5)),
)
#set text(lang: data.lang, font: ("Source Sans 3", "Libertinus Serif", ..data.at("hostFonts", default: ()), "DejaVu Sans Mono"), fallback: "hostFonts" in data, size: 11pt, fill: ink)
#set par(leading: 0.7em, spacing: 1.1em)
#set list(indent: 4pt, body-indent: 7pt, spacing: 0.75em)

#let stamp = if status != none { text(weight: "bold", tracking: 1pt, fill: alert, upper(status)) }
#set page(
  paper: "a4",
  margin: (x: margin, top: 2.1cm, bottom: bottom-margin),
  background: place(top, rect(width: 100%, height: 0.35cm, fill: deep)),
  footer: context if not (ends-with-contact and counter(page).get() == counter(page).final()) {
    set text(size: 8.5pt, fill: soft)
    set par(leading: 0.4em)
    let lines = (data.subtitle + " · " + data.running, if letterhead != none { letterhead.footer })
    grid(
      columns: (1fr, auto, auto), column-gutter: 0.6cm,
      lines.filter(it => it not in (none, "")).join("\n"),
      stamp,
      text(weight: "bold", fill: deep, counter(page).display("1")),
    )
  },
)

#show heading: set text(fill: deep)
#show heading: set par(leading: 0.4em)
#show heading: set block(sticky: true)
#show heading.where(level: 1): set text(size: if is-short { 17pt } else { 23pt }, weight: "bold", tracking: -0.2pt)
#show heading.where(level: 1): set block(above: if is-short { 0.8cm } else { 1.25cm }, below: if is-short { 0.35cm } else { 0.6cm })
#show heading.where(level: 2): set text(size: 13pt)

// Small text. Its lines are paragraphs, so that a screen reader stops between them.
#let small(lines, size: 9pt, fill: soft) = for line in lines.filter(it => it != "") {
  par(leading: 0.45em, text(size: size, fill: fill, line))
}
#let note-label(number) = label("note-" + str(number))
#let noted(it) = [#text(it.label)#h(1.5pt, weak: true)#link(note-label(it.number), super(typographic: false, size: 7pt, text(weight: "regular", str(it.number))))]
#let caption(it) = block(sticky: true, above: 0.75cm, below: 0.4cm, {
  set par(leading: 0.45em, spacing: 0.55em)
  par(text(size: 12pt, weight: "bold", noted(it)))
  small(it.details)
})

#let large-figures(items) = {
  let card(item, rank) = {
    let is-dark = calc.rem(rank, 4) in (0, 3)
    let is-wide = rank == items.len() - 1 and calc.even(rank)
    let size = if item.value.clusters().len() > 12 { 26pt } else if item.value.clusters().len() > 8 { 38pt } else { 50pt }
    grid.cell(breakable: false, colspan: if is-wide { 2 } else { 1 }, fill: if is-dark { deep } else { wash }, inset: (x: 0.75cm, y: 0.8cm), {
      set text(fill: if is-dark { white } else { ink })
      set par(leading: 0.4em, spacing: 0.3cm)
      par(text(size: size, weight: "bold", tracking: -1pt, fill: if is-dark { white } else { deep }, item.value))
      v(0.15cm)
      par(text(size: 14pt, weight: "semibold", noted(item)))
      small(if item.details.len() == 0 { ("\u{a0}",) } else { item.details }, size: 9.5pt, fill: if is-dark { white } else { soft })
    })
  }
  grid(columns: (1fr, 1fr), gutter: 0.25cm, ..items.enumerate().map(((rank, item)) => card(item, rank)))
}

#let figures(items) = {
  let columns = if items.len() == 4 and items.any(item => item.details.join("", default: "").len() > 60) { 2 } else if items.len() <= 4 { items.len() } else { 3 }
  let card(item) = grid.cell(breakable: false, fill: wash, inset: (x: 0.45cm, y: 0.45cm), {
    set par(leading: 0.4em, spacing: 0.22cm)
    par(text(size: if item.value.clusters().len() > 8 and columns > 2 { 19pt } else { 27pt }, weight: "bold", fill: deep, item.value))
    v(0.06cm)
    par(text(weight: "semibold", noted(item)))
    small(item.details)
  })
  grid(columns: (1fr,) * columns, gutter: 0.2cm, ..items.map(card))
}

// Each panel is one cell, so that it is read whole. Their dark tops take the height of the tallest.
#let panels(items) = layout(size => {
  let (gutter, inset) = (0.2cm, 0.35cm)
  let width = (size.width - gutter * (items.len() - 1)) / items.len()
  let head(it, height) = block(width: width, height: height, fill: deep, inset: inset, below: 0pt, {
    set text(fill: white)
    set par(leading: 0.4em, spacing: 0.25cm)
    par(text(size: 13pt, weight: "bold", it.title))
    small((it.text,), fill: white)
    if it.lead != none {
      v(0.15cm)
      if height != auto and it.text != "" { v(1fr) }
      par(text(size: if it.lead.value.clusters().len() > 8 { 17pt } else { 27pt }, weight: "bold", it.lead.value))
      par(text(size: 10pt, weight: "semibold", noted(it.lead)))
      small(it.lead.details, size: 8pt, fill: white)
    }
  })
  let body(it) = block(inset: inset, above: 0pt, for group in it.groups {
    set par(leading: 0.4em, spacing: 0.26cm)
    small((group.note,), size: 8.5pt, fill: alert)
    for item in group.items {
      let details = item.details.filter(it => it != "").map(it => "\n" + it).join()
      par[#text(size: 11.5pt, weight: "bold", fill: deep, item.value) #text(size: 9pt, noted(item))#text(size: 8pt, fill: soft, details)]
    }
  })
  let height = calc.max(..items.map(it => measure(head(it, auto)).height))
  grid(columns: (width,) * items.len(), gutter: gutter, fill: wash, ..items.map(it => head(it, height) + body(it)))
})

#let steps(items) = {
  let step(it) = grid.cell(fill: wash, inset: 0.3cm, {
    set par(leading: 0.4em, spacing: 0.17cm)
    par(text(size: 9pt, weight: "bold", fill: deep, upper(it.title)))
    for entry in it.entries {
      v(0.15cm)
      par(text(size: 9.5pt, weight: "bold", entry.name))
      small(entry.details, size: 8pt)
    }
  })
  let arrow = grid.cell(align: center + horizon, pdf.artifact(polygon(fill: bar-colour, (0pt, 0pt), (7pt, 5pt), (0pt, 10pt))))
  block(breakable: false, grid(columns: items.map(_ => 1fr).intersperse(0.5cm), ..items.map(step).intersperse(arrow)))
}

// The labels and values are text, so a screen reader needs no description of the bars.
#let bars(rows) = for bar in rows {
  block(breakable: false, above: 0.3cm, below: 0pt, {
    set text(size: 10pt)
    grid(
      columns: (1fr, auto), column-gutter: 8pt, align: bottom,
      par(leading: 0.4em, text(bar.label)),
      par({ text(weight: "bold", bar.text); if bar.note != "" { text(size: 8.5pt, fill: soft, " (" + bar.note + ")") } }),
    )
    if bar.length != none {
      block(above: 0.13cm, pdf.artifact(rect(width: 100%, height: 5pt, inset: 0pt, fill: wash, radius: 2.5pt,
        rect(width: bar.length * 100%, height: 5pt, fill: bar-colour, radius: 2.5pt))))
    }
  })
}

// Neighbours for which `is-half` holds share a row, two by two.
#let in-rows(items, is-half) = {
  let rows = ()
  for item in items {
    let joins = is-half(item) and rows.len() > 0 and rows.last().len() == 1 and is-half(rows.last().first())
    if joins { rows.last().push(item) } else { rows.push((item,)) }
  }
  rows
}

// A long chart has a row to itself, with its bars in two columns.
#let column-bars = 8
#let charts(all) = for row in in-rows(all, it => it.bars.len() <= column-bars) {
  if row.first().bars.len() > column-bars {
    caption(row.first())
    for part in row.first().bars.chunks(2 * column-bars) {
      let halves = part.chunks(calc.ceil(part.len() / 2))
      block(breakable: false, above: 0.3cm, grid(columns: (1fr, 1fr), column-gutter: 1cm, ..halves.map(bars)))
    }
  } else {
    block(breakable: false, above: 0.75cm, width: 100%, grid(
      columns: (1fr,) * row.len(), column-gutter: 1cm,
      ..row.map(it => { caption(it); bars(it.bars) }),
    ))
  }
}

#let profiles(items) = {
  let side = 1.9cm
  let tile(item) = pdf.artifact(if item.logo == none {
    rect(width: side, height: side, radius: 6pt, fill: deep, align(center + horizon, text(size: 20pt, weight: "bold", fill: white, item.initials)))
  } else {
    rect(width: side, height: side, radius: 6pt, inset: 5pt, stroke: 0.6pt + line-colour,
      image(bytes(item.logo), format: "svg", width: 100%, height: 100%, fit: "contain"))
  })
  let card(item) = grid.cell(breakable: false, grid(columns: (side, 1fr), column-gutter: 0.35cm, align: horizon, tile(item), {
    set par(leading: 0.4em, spacing: 0.19cm)
    par({
      text(size: 12.5pt, weight: "bold", item.name)
      if item.badge != "" { [ ]; box(fill: wash, radius: 6pt, inset: (x: 4pt), outset: (y: 2.5pt), baseline: -1pt, text(size: 8pt, weight: "semibold", fill: deep, item.badge)) }
    })
    small((item.detail,), fill: deep)
    set text(lang: item.lang)
    small((item.text,))
  }))
  let large-card(item) = grid.cell(breakable: false, stroke: 0.6pt + line-colour, inset: 0.4cm, {
    set par(leading: 0.4em, spacing: 0.22cm)
    block(below: 0.35cm, grid(columns: (side, 1fr), column-gutter: 0.35cm, align: horizon, tile(item), {
      par(text(size: 13pt, weight: "bold", item.name))
      small((item.detail,))
      if item.badge != "" { par(text(size: 10pt, weight: "bold", fill: deep, item.badge)) }
    }))
    { set text(lang: item.lang); small((item.text,), size: 10pt, fill: ink) }
    set text(weight: "semibold")
    set par(spacing: 0.3cm)
    small(item.lines, fill: deep)
  })
  if items.any(it => "lines" in it) { grid(columns: (1fr, 1fr), gutter: 0.4cm, ..items.map(large-card)) } else {
    grid(columns: (1fr, 1fr), column-gutter: 0.7cm, row-gutter: 0.45cm, ..items.map(card))
  }
}

#let timeline(items) = {
  let row(item) = grid.cell(breakable: false, stroke: (top: 0.6pt + line-colour), inset: (y: 0.28cm), grid(
    columns: (1.6cm, 1fr), column-gutter: 0.2cm,
    par(text(size: 10.5pt, weight: "bold", fill: deep, item.when)),
    { set par(leading: 0.4em, spacing: 0.19cm); par(text(size: 10.5pt, weight: "semibold", item.title)); small(item.details) },
  ))
  grid(columns: if items.len() > 3 { (1fr, 1fr) } else { (1fr,) }, column-gutter: 0.7cm, ..items.map(row))
}

#let map-with-places(it) = block(breakable: false, grid(
  columns: (if is-short { 8.5cm } else { 11cm }, 1fr), column-gutter: 0.7cm,
  {
    block(radius: 6pt, clip: true, image(bytes(it.svg), format: "svg", width: 100%, alt: it.alt))
    block(above: 0.2cm, small((it.credit,), size: 7.5pt))
  },
  bars(it.places),
))

// It takes the whole width, unless it would then be taller than a page.
#let wide-picture(it) = layout(room => {
  let picture(..size) = image(bytes(it.svg), format: "svg", alt: it.alt, ..size)
  if measure(picture(width: room.width)).height > 23cm { align(center, picture(height: 23cm)) } else { picture(width: 100%) }
})

#let map(it) = if it.places.len() == 0 { wide-picture(it) } else { map-with-places(it) }

// The standard refuses an image without a description.
#let photo(it, ..size) = if it.alt == "" { pdf.artifact(image(bytes(it.svg), format: "svg", ..size)) } else {
  image(bytes(it.svg), format: "svg", alt: it.alt, ..size)
}

#let story-text(it) = {
  show heading: set text(size: 16pt, lang: it.titleLang)
  show heading: set block(above: 0pt, below: 0.4cm)
  if it.title.trim() != "" { heading(level: 2, it.title) }
  set text(size: 10.5pt, lang: it.lang)
  set par(leading: 0.6em, spacing: 0.95em)
  for each in it.paragraphs { par(each) }
}

// It may not fit on one page.
#let has-many-lines(story) = story.paragraphs.join("\n").matches("\n").len() > 8

// The photograph keeps its proportions, so that nobody is cut out of it.
#let illustrated-story(it, is-left) = {
  let width = calc.min(if it.paragraphs.join().len() > 400 { 7cm } else { 8.8cm }, 6.8cm * it.picture.ratio)
  let picture = {
    block(radius: 4pt, clip: true, photo(it.picture, width: width))
    if it.picture.credit != "" { block(above: 0.18cm, small((it.picture.credit,), size: 7.5pt)) }
  }
  let columns = (calc.max(width, 4cm), 1fr)
  block(breakable: has-many-lines(it), spacing: 0.75cm, grid(
    columns: if is-left { columns } else { columns.rev() }, column-gutter: 0.75cm, align: horizon,
    grid.cell(x: int(is-left), y: 0, story-text(it)),
    grid.cell(x: int(not is-left), y: 0, picture),
  ))
}

// Photographs alternate sides. Two neighbours that have none share a row.
#let stories(items) = {
  let is-left = true
  for row in in-rows(items, it => it.picture == none) {
    if row.first().picture == none {
      block(spacing: 0.75cm, breakable: row.any(has-many-lines),
        grid(columns: (1fr,) * row.len(), gutter: 0.25cm, fill: wash, inset: 0.65cm, ..row.map(story-text)))
    } else {
      illustrated-story(row.first(), is-left)
      is-left = not is-left
    }
  }
}

// Each row has its notes, and beside them what they have in common.
#let notes(it) = {
  heading(level: 1, it.title)
  block(sticky: true, below: 0.45cm, small((it.lead,)))
  set text(size: 8.3pt)
  set par(leading: 0.42em, spacing: 0.55em)
  for each in it.groups {
    let own = for note in each.notes {
      par[#text(weight: "bold", fill: deep, str(note.number) + ". " + note.label)#note-label(note.number) #h(2pt) #text(note.text)]
    }
    block(breakable: each.notes.len() > 4 or each.shared.len() > 900, stroke: (top: 0.6pt + line-colour), inset: (top: 0.2cm), width: 100%, spacing: 0.25cm,
      grid(columns: (if is-short { 3fr } else { 1fr }, 1fr), column-gutter: 0.7cm, own, par(text(fill: soft, each.shared))))
  }
}

#let draw-table(it) = {
  set text(size: if is-short { 8.5pt } else { 9.5pt }, hyphenate: not is-short)
  set par(leading: 0.5em)
  show table.cell.where(y: 0): set text(weight: "bold")
  table(
    columns: it.columns.map(part => if part == none { auto } else { part * 1fr }),
    align: (x, y) => if it.columns.at(x) == none { right + top } else { left + top },
    fill: (_, y) => if y == 0 { wash },
    stroke: (_, y) => (bottom: 0.6pt + line-colour),
    inset: if is-short { 4.5pt } else { 6pt },
    table.header(..it.head.map(text)),
    ..it.rows.flatten().map(text),
  )
}

#let draw-text(it) = {
  if it.kind == "heading" { heading(level: it.level, it.text) }
  if it.kind == "runs" {
    par(for run in it.runs {
      let piece = text(run.text)
      if run.bold { piece = strong(piece) }
      if run.italic { piece = emph(piece) }
      if run.link == none or run.text.trim() == "" { piece } else { link(run.link, underline(piece)) }
    })
  }
  if it.kind == "items" {
    let items = it.items.map(item => [#for each in item { draw-text(each) }])
    if it.start == none { list(..items) } else { enum(start: it.start, indent: 4pt, spacing: 0.75em, ..items) }
  }
}

#let foreword(it) = block(stroke: (left: 3pt + own), inset: (left: 0.7cm, right: 1cm, y: 3pt), {
  set text(size: 12pt, lang: it.lang)
  for each in it.blocks { draw-text(each) }
  if it.by != "" { par(text(size: 11pt, weight: "bold", fill: deep, it.by)) }
})

#let contents() = if data.contents != none {
  show heading: set text(size: 14pt)
  show outline.entry: set block(above: 0.27cm)
  set outline.entry(fill: repeat(gap: 2pt, text(fill: line-colour.darken(20%), ".")))
  set text(size: 10.5pt)
  outline(title: data.contents, depth: data.at("contentsDepth", default: 1))
}

// A square of the cover's pattern: its ground, then a disc or the quarter of one around a corner.
#let square-side = 21cm / 6
#let square(ground, fill, shape) = box(width: square-side, height: square-side, fill: ground, clip: true, {
  if shape == "disc" { place(center + horizon, circle(radius: square-side * 0.3, fill: fill)) }
  if type(shape) == array {
    place(dx: (shape.at(0) - 1) * square-side, dy: (shape.at(1) - 1) * square-side, circle(radius: square-side, fill: fill))
  }
})
// Its last rows, of three.
#let pattern(rows) = {
  let (dark, mid, pale) = (deep.darken(28%), deep.lighten(25%), own.lighten(72%))
  let bright = if own == deep { own.lighten(48%) } else { own }
  let blank = (none, none, none)
  let squares = (
    blank, blank, blank, blank, (none, dark, (1, 1)), (mid, pale, "disc"),
    blank, blank, (none, dark, (1, 1)), (none, bright, (0, 1)), (pale, deep, (1, 0)), (dark, bright, (0, 0)),
    (none, mid, (1, 1)), (dark, bright, "disc"), (mid, pale, (1, 0)), (dark, mid, (0, 0)), (bright, dark, (1, 1)), (mid, pale, (0, 1)),
  )
  grid(columns: 6, ..squares.slice(6 * (3 - rows)).map(each => square(..each)))
}

// The details, then the pattern down to the edge of the page. It needs room for one row, of which the margin holds a part.
#let contact(it) = {
  set text(fill: white)
  set par(leading: 0.5em, spacing: 0.65em)
  show heading: set text(fill: white)
  let details = {
    heading(level: 1, it.title)
    grid(
      columns: (1fr, 1fr), column-gutter: 0.7cm,
      { par(text(size: 14pt, weight: "bold", it.name)); small(it.address, size: 12pt, fill: white) },
      for each in it.lines {
        par(text(size: 12pt, weight: "semibold", if each.link == none { each.text } else { link(each.link, underline(offset: 2pt, each.text)) }))
      },
    )
  }
  let inset = (top: 1.1cm, bottom: square-side - bottom-margin + 0.9cm)
  block(breakable: false, width: 100%, above: 1cm, below: 0pt, fill: deep, outset: (x: margin, bottom: 1pt), inset: inset, details)
  block(width: 100%, height: 1fr, above: 0pt, fill: deep, outset: (x: margin, bottom: bottom-margin), layout(size => {
    let rows = calc.min(3, 1 + calc.floor(size.height / square-side))
    place(top, dx: -margin, dy: size.height + bottom-margin - rows * square-side, pdf.artifact(box(width: 21cm, pattern(rows))))
  }))
}

#let cover-height = 24.2cm
#let cover-top = 2.4cm
#let picture-height = 14cm

#let cover-title(size, year-size) = if "coverQr" in data {
  let length = data.title.len()
  show title: set text(size: if length > 70 { 22pt } else if length > 16 { 40pt } else { 72pt }, weight: "bold")
  show title: set block(above: 0.7cm)
  title(data.title)
} else {
  show title: set text(size: size, weight: "regular")
  show regex(" \d{4}$"): year => { linebreak(); text(size: year-size, weight: "bold", tracking: -4pt, year.text.trim()) }
  show title: set par(leading: 0.7cm)
  title(data.title)
}

#let plain-cover() = {
  par(text(size: if data.subtitle.len() > 70 { 16pt } else { 24pt }, weight: "semibold", data.subtitle))
  v(1.7cm)
  cover-title(44pt, 150pt)
}

#let illustrated-cover(it) = {
  place(dx: -margin, dy: -cover-top, box(width: 21cm, height: picture-height, clip: true, photo(it, width: 21cm, height: picture-height, fit: "cover")))
  place(right, dy: picture-height - cover-top + 0.3cm, small((it.credit,), size: 7.5pt, fill: white))
  v(picture-height - cover-top + 1.6cm)
  par(text(size: if data.subtitle.len() > 45 { 14pt } else { 22pt }, weight: "semibold", data.subtitle))
  v(0.5cm)
  cover-title(38pt, 110pt)
}

#let short-head() = {
  show title: set text(size: 26pt, fill: deep)
  show title: set block(above: 0.4cm, below: 0.4cm)
  set par(leading: 0.4em)
  let logo = if letterhead != none { letterhead.logo }
  grid(
    columns: (1fr, auto), column-gutter: 0.5cm,
    { par(text(size: 13pt, weight: "bold", data.subtitle)); title(data.title); small(data.meta.map(row => row.value)) },
    if logo != none { pdf.artifact(image(bytes(logo.bytes), format: "png", width: logo.width * 1pt)) },
  )
}

#let cover(front: auto) = page(
  margin: (x: margin, top: cover-top, bottom: 1cm),
  footer: none,
  background: place(top, block(width: 100%, height: cover-height, fill: deep, if cover-picture == none { place(bottom, pattern(3)) })),
  {
    block(width: 100%, height: cover-height - cover-top, below: 0pt, {
      set text(fill: white)
      set par(leading: 0.35em)
      if front != auto { front } else if cover-picture == none { plain-cover() } else { illustrated-cover(cover-picture) }
    })
    set par(leading: 0.45em, spacing: 0.6em)
    let issuer = if letterhead != none {
      small((letterhead.above,))
      par(text(size: 13pt, weight: "bold", letterhead.name))
      small((letterhead.details,), size: 8.5pt)
    }
    let cells = (issuer, align(right, { if stamp != none { par(stamp) }; small(data.meta.map(row => row.value)) }))
    if "coverQr" in data {
      cells.last() = grid(columns: (1fr, 3.6cm), align: horizon, cells.last(), image(bytes(data.coverQr), format: "svg", width: 100%, alt: "QR code"))
    }
    let logo = if letterhead != none { letterhead.logo }
    if logo != none { cells.insert(0, pdf.artifact(image(bytes(logo.bytes), format: "png", width: logo.width * 1.15pt))) }
    v(1fr)
    grid(columns: if logo == none { (1fr, 6.5cm) } else { (auto, 1fr, 6.5cm) }, column-gutter: 0.5cm, align: horizon, ..cells)
    v(1fr)
  },
)
